apiVersion: v2
name: prometheus
description: A monitoring system with a database of time series
type: application
version: 27.39.0
appVersion: "v3.6.0"
