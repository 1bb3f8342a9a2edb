apiVersion: v2
name: cert-manager
description: Certificates for Kubernetes, which renew themselves
type: application
version: v1.19.1
appVersion: "v1.19.1"
