apiVersion: v2
name: falco
description: Watches what programs do on nodes
type: application
version: 7.0.0
appVersion: "0.42.0"
