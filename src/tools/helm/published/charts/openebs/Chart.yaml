apiVersion: v2
name: openebs
description: Storage on the disks of nodes
type: application
version: 3.10.0
appVersion: "3.10.0"
