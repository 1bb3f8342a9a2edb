etcdutl snapshot restore /root/tonight.db --data-dir=/var/lib/etcd-tonight
sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-tonight#' /etc/kubernetes/manifests/etcd.yaml
#wait 60
