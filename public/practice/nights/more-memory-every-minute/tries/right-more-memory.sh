kubectl -n shop set resources deployment shop --limits=memory=512Mi
