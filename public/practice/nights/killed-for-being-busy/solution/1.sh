kubectl -n shop patch deployment shop --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe","value":{"tcpSocket":{"port":"http"}}}]'
