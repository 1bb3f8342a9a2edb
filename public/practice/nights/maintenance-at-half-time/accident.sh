#!/bin/bash
kubectl drain node01 node02 --ignore-daemonsets --delete-emptydir-data
