kubectl -n shop patch deployment shop --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/livenessProbe"}]'
