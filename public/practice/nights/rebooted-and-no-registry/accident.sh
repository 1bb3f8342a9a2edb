#!/bin/bash
ssh node01 'echo "0.0.0.0 registry-1.docker.io # Security: use the copies at registry.example.com" >> /etc/hosts'
sleep 20
ssh node01 reboot
sleep 60
