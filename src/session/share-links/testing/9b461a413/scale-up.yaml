name: scale-up
title: Scale a Deployment
steps:
  - do:
      - shell: kubectl create deployment web --image=nginx:1.29
    say: The Deployment starts with one replica.
  - turn:
      ask: Scale `web` to five replicas.
      form: blank
      gap: '5'
      goal:
        - event: { type: storage, resource: deployments, object: default/web, wanted: '5' }
    do:
      - shell: kubectl scale deployment web --replicas=5
    say: The ReplicaSet controller creates four more Pods.
    expect:
      - event: { type: storage, resource: deployments, object: default/web, wanted: '5' }
