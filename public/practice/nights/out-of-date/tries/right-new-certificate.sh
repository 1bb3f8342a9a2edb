openssl x509 -req -in /root/authority/shop.csr -CA /root/authority/ca.crt -CAkey /root/authority/ca.key -copy_extensions copy -days 90 -out /root/authority/shop.crt
kubectl -n shop create secret tls shop-tls --cert=/root/authority/shop.crt --key=/root/authority/shop.key --dry-run=client -o yaml | kubectl apply -f -
