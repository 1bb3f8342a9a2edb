#!/bin/bash
kubectl -n shop set image deployment shop shop=registry.example.com/shop:2.4
sleep 125
