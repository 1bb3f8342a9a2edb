apiVersion: v2
name: external-secrets
description: Secrets from other stores
type: application
version: 1.0.0
appVersion: "v1.0.0"
