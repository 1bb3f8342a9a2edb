apiVersion: v2
name: sealed-secrets
description: Secrets that can lie in Git
type: application
version: 2.17.9
appVersion: "0.33.1"
