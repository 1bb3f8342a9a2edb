apiVersion: v2
name: vault
description: A store of secrets
type: application
version: 0.31.0
appVersion: "1.20.4"
