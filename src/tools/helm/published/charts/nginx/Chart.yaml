apiVersion: v2
name: nginx
description: A web server that can also be a reverse proxy and a load balancer
type: application
version: 22.1.1
appVersion: "1.29.1"
