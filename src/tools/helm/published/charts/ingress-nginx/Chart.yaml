apiVersion: v2
name: ingress-nginx
description: An ingress controller of the Kubernetes project that uses nginx
type: application
version: 4.13.3
appVersion: "1.13.3"
