image:
  repository: bitnami/kafka
  tag: 4.0.0-debian-12-r5
overrideConfiguration:
  default.replication.factor: 3
  min.insync.replicas: 2
controller:
  replicaCount: 3
  resources:
    limits:
      memory: 6Gi
  resources: {}
  persistence:
    enabled: true
