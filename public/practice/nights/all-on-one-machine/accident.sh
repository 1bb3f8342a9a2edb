#!/bin/bash
kubectl cordon node01 node02
kubectl -n shop rollout restart deployment shop
kubectl -n shop rollout status deployment shop
sleep 10
ssh node03 poweroff
sleep 20
