apiVersion: v2
name: postgresql
description: An object-relational database
type: application
version: 16.7.27
appVersion: "17.6.0"
