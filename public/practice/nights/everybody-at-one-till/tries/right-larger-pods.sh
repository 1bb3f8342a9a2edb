kubectl -n shop set resources deployment till --limits=cpu=1
