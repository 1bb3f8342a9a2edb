apiVersion: v2
name: metallb
description: Load balancers for clusters without a cloud
type: application
version: 0.15.2
appVersion: "v0.15.2"
