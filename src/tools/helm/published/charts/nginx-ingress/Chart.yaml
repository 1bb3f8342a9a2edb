apiVersion: v2
name: nginx-ingress
description: The ingress controller of the company behind nginx
type: application
version: 2.3.0
appVersion: "5.2.0"
