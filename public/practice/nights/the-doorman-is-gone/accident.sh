#!/bin/bash
kubectl cordon node01
kubectl drain node01 --ignore-daemonsets --pod-selector=app=policy
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
sleep 10
kubectl uncordon node01
