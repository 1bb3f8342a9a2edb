apiVersion: v2
name: grafana
description: Dashboards for figures from many sources
type: application
version: 10.0.0
appVersion: "12.1.1"
