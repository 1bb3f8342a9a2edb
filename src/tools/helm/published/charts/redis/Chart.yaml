apiVersion: v2
name: redis
description: A data store in memory
type: application
version: 22.0.7
appVersion: "8.2.1"
