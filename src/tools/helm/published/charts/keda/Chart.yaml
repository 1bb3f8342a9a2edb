apiVersion: v2
name: keda
description: Event-based autoscaler for workloads
type: application
version: 2.18.1
appVersion: "2.18.1"
