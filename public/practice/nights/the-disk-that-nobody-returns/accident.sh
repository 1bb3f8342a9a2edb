#!/bin/bash
ssh node01 poweroff
sleep 60
kubectl -n shop delete pods -l app=shop --wait=false
sleep 10
