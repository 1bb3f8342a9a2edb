#!/bin/bash
# node.sh NAME: boots a node from the configuration and disk in the current directory, in dedicated namespaces and a cgroup.
# Killing this process simulates a power failure.
set -eu
name=$1

if [ $$ != 1 ]; then
  # Remove stale cgroups, as a real power failure would. Each one would delay the kubelet by several seconds.
  find /sys/fs/cgroup/*/"$CGROUP/$name" -depth -type d -exec rmdir {} + 2>/dev/null || true
  for controller in $CGROUP_CONTROLLERS; do mkdir -p "/sys/fs/cgroup/$controller/$CGROUP/$name"; done
  for file in cpuset.cpus cpuset.mems; do
    cat "/sys/fs/cgroup/cpuset/$CGROUP/$file" >"/sys/fs/cgroup/cpuset/$CGROUP/$name/$file"
  done
  for controller in $CGROUP_CONTROLLERS; do echo $$ >"/sys/fs/cgroup/$controller/$CGROUP/$name/cgroup.procs"; done
  exec unshare --net --mount --pid --uts --ipc --cgroup --fork --kill-child --mount-proc --propagation private bash "$0" "$@"
fi

# The kubelet, containerd and the CNI plugins hard-code some paths, so each node mounts private directories there.
mkdir -p disk/lib disk/log
mount --no-mtab -t tmpfs tmpfs /run
mount --bind disk/lib /var/lib
mount --bind disk/log /var/log
umount -R /sys/fs/cgroup
mount -t sysfs sysfs /sys
mount -t tmpfs tmpfs /sys/fs/cgroup
for controller in $CGROUP_CONTROLLERS; do
  mkdir "/sys/fs/cgroup/$controller"
  mount -t cgroup -o "${controller/systemd/none,name=systemd}" cgroup "/sys/fs/cgroup/$controller"
done

# These settings are host-wide. Mask them with the values that the kubelet expects, and keep it from changing the real ones.
mask_proc_file() {
  echo "$2" >"/run/${1//\//-}"
  mount --bind "/run/${1//\//-}" "/proc/$1"
}
echo "$name" >/proc/sys/kernel/hostname
for part in kernel vm fs; do mount --bind -o ro "/proc/sys/$part" "/proc/sys/$part"; done
mask_proc_file sys/vm/overcommit_memory 1
mask_proc_file sys/vm/panic_on_oom 0
mask_proc_file sys/kernel/panic 10
mask_proc_file sys/kernel/panic_on_oops 1
mask_proc_file sys/kernel/keys/root_maxkeys 1000000
mask_proc_file sys/kernel/keys/root_maxbytes 25000000
mask_proc_file sys/kernel/random/boot_id "$(cat /proc/sys/kernel/random/uuid)"
mask_proc_file meminfo "$(sed "s/^MemTotal:.*/MemTotal: $MEMORY_KIB kB/" /proc/meminfo)"
mount --make-rshared /

# Wait for the test harness to create the veth pair.
until ip link show eth0 >/dev/null 2>&1; do sleep 0.1; done
ip -batch network
echo 1 >/proc/sys/net/ipv4/ip_forward
echo 1 >/proc/sys/net/bridge/bridge-nf-call-iptables

# supervise PROGRAM ARGUMENT…: keeps a program in the state that the file PROGRAM.state names.
supervise() {
  local file=$1.state pid
  while :; do
    while [ "$(<"$file")" = stopped ]; do sleep 0.5; done
    "$@" >>"$1.log" 2>&1 &
    pid=$!
    while kill -0 $pid 2>/dev/null; do
      case $(<"$file") in
      running) kill -CONT $pid ;;
      frozen) kill -STOP $pid ;;
      stopped) kill -TERM $pid && break ;;
      esac || true
      sleep 0.5
    done
    wait $pid || true
    sleep 0.5
  done
}

supervise containerd --config containerd.toml &
kube-proxy --config kube-proxy.json >>kube-proxy.log 2>&1 &
until [ -S /run/containerd/containerd.sock ]; do sleep 0.1; done
supervise kubelet --config kubelet.json --kubeconfig kubelet.kubeconfig --node-ip "$ADDRESS"
