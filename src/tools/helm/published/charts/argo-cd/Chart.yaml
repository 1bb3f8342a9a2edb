apiVersion: v2
name: argo-cd
description: Delivery from Git for Kubernetes
type: application
version: 10.1.1
appVersion: "v3.4.4"
