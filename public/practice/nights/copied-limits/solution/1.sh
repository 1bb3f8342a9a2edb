kubectl -n shop rollout undo deployment shop
