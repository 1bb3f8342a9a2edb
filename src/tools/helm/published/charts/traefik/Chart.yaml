apiVersion: v2
name: traefik
description: A reverse proxy that finds its services by itself
type: application
version: 37.1.1
appVersion: "v3.5.1"
