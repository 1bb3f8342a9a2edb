export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
sed -i 's/quota-backend-bytes=6000000/quota-backend-bytes=60000000/' /etc/kubernetes/manifests/etcd.yaml
sleep 40
etcdctl alarm disarm
