kubectl -n shop set resources deployment shop --requests=cpu=100m --limits=cpu=1
