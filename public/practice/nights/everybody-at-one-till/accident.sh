#!/bin/bash
kubectl -n shop patch service till -p '{"spec":{"sessionAffinity":"ClientIP"}}'
sleep 30
