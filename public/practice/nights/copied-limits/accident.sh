#!/bin/bash
kubectl -n shop set resources deployment shop --limits=cpu=200m
sleep 30
