kubectl -n shop patch ingress shop --type=json -p '[{"op":"replace","path":"/spec/tls/0/secretName","value":"wildcard-tls"}]'
