kubectl uncordon node01 node02
