apiVersion: v2
name: kubernetes-dashboard
description: A web page for clusters
type: application
version: 7.14.0
appVersion: "1.7.0"
