apiVersion: v2
name: metrics-server
description: Collects the use of processors and memory for kubectl top and for autoscalers
type: application
version: 3.13.0
appVersion: "0.8.0"
