apiVersion: v2
name: nfs-subdir-external-provisioner
description: Volumes in folders of an NFS server
type: application
version: 4.0.18
appVersion: "v4.0.2"
