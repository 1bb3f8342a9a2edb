apiVersion: v2
name: kyverno
description: Policies as objects of Kubernetes
type: application
version: 3.5.2
appVersion: "v1.15.2"
