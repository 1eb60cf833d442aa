image:
  repository: bitnami/kafka
  tag: 3.4.1-debian-11-r0
replicaCount: 3
defaultReplicationFactor: 3
offsetsTopicReplicationFactor: 3
transactionStateLogReplicationFactor: 3
transactionStateLogMinIsr: 2
logsDirs: /bitnami/kafka/data
persistence:
  enabled: true
  size: 50Gi
  mountPath: /bitnami/kafka
