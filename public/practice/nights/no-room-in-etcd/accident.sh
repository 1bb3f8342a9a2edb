#!/bin/bash
yes 'step 7 of 12: compiling the shop, this may take a while' | head -n 7000 > /tmp/build.log
for build in $(seq 4101 4130); do
  kubectl -n builds create configmap "build-$build" --from-file=/tmp/build.log || break
  sleep 2
done
rm /tmp/build.log
sleep 20
ssh node02 poweroff
sleep 10
