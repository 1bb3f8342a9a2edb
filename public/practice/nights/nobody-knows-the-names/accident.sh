#!/bin/bash
kubectl -n kube-system set image deployment coredns coredns=registry.k8s.io/coredns/coredns:v1.13.2
sleep 100
