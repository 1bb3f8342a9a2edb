apiVersion: v2
name: nginx-gateway-fabric
description: A gateway of the company behind nginx
type: application
version: 2.3.0
appVersion: "2.3.0"
