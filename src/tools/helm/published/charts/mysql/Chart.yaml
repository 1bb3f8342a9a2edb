apiVersion: v2
name: mysql
description: A relational database
type: application
version: 14.0.3
appVersion: "9.4.0"
