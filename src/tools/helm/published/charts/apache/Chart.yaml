apiVersion: v2
name: apache
description: An HTTP server of the Apache Software Foundation
type: application
version: 11.4.29
appVersion: "2.4.65"
