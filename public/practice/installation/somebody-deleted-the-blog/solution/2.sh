etcdutl snapshot restore /root/tonight.db --data-dir=/var/lib/etcd-tonight --bump-revision=1000000000 --mark-compacted
sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-tonight#' /etc/kubernetes/manifests/etcd.yaml
#wait 60
