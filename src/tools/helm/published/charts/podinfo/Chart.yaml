apiVersion: v2
name: podinfo
description: A small web program that shows facts about its Pod
type: application
version: 6.9.2
appVersion: "6.9.2"
