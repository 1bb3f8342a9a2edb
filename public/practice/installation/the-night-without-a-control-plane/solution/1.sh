cp -r /backup/pki /etc/kubernetes/
etcdutl snapshot restore /backup/last-night.db --data-dir /var/lib/etcd --bump-revision 1000000000 --mark-compacted
kubeadm init --ignore-preflight-errors=NumCPU,DirAvailable--var-lib-etcd
