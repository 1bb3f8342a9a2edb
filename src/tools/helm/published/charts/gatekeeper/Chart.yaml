apiVersion: v2
name: gatekeeper
description: Policies in Rego
type: application
version: 3.20.1
appVersion: "v3.20.1"
