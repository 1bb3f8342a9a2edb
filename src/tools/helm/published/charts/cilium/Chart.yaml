apiVersion: v2
name: cilium
description: Networking with eBPF
type: application
version: 1.18.4
appVersion: "v1.18.4"
