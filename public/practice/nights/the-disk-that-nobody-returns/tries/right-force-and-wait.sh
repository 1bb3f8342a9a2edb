kubectl -n shop delete pods --field-selector spec.nodeName=node01 --force
