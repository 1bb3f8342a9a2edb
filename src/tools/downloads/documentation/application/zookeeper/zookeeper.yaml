apiVersion: v1
kind: Service
metadata:
  name: zk-hs
  labels:
    app: zk
spec:
  clusterIP: None
  ports:
  - { port: 2888, name: server }
  - { port: 3888, name: leader-election }
  selector:
    app: zk
---
apiVersion: v1
kind: Service
metadata:
  name: zk-cs
  labels:
    app: zk
spec:
  ports:
  - { port: 2181, name: client }
  selector:
    app: zk
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zk-pdb
spec:
  selector:
    matchLabels:
      app: zk
  maxUnavailable: 1
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
spec:
  selector:
    matchLabels:
      app: zk
  serviceName: zk-hs
  replicas: 3
  template:
    metadata:
      labels:
        app: zk
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                app: zk
      containers:
      - name: kubernetes-zookeeper
        image: registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10
        imagePullPolicy: Always
        command: [sh, -c, "start-zookeeper --servers=3 --data_dir=/var/lib/zookeeper/data --client_port=2181"]
        resources:
          requests:
            memory: 1Gi
            cpu: 500m
        ports:
        - { containerPort: 2181, name: client }
        - { containerPort: 2888, name: server }
        - { containerPort: 3888, name: leader-election }
        readinessProbe:
          initialDelaySeconds: 10
          timeoutSeconds: 5
          exec:
            command: [sh, -c, "zookeeper-ready 2181"]
        livenessProbe:
          initialDelaySeconds: 10
          timeoutSeconds: 5
          exec:
            command: [sh, -c, "zookeeper-ready 2181"]
        volumeMounts:
        - name: datadir
          mountPath: /var/lib/zookeeper
      securityContext:
        runAsUser: 1000
        fsGroup: 1000
  volumeClaimTemplates:
  - metadata:
      name: datadir
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 10Gi
