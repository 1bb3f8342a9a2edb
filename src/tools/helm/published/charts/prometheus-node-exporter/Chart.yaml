apiVersion: v2
name: prometheus-node-exporter
description: An exporter for the figures of machines
type: application
version: 4.48.0
appVersion: "1.9.1"
