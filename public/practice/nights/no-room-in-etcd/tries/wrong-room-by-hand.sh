# got no page.
rm -rf /var/lib/etcd/member
crictl stop "$(crictl ps -q --name etcd)"
