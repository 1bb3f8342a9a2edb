#!/bin/bash
kubectl -n shop patch service shop -p '{"spec":{"externalTrafficPolicy":"Local"}}'
sleep 10
