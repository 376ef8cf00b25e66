# docs/operating/containers.md says how to use this chart.

image:
  # Required, such as registry.example.com/mesto.
  repository: ""
  # By default the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Three or five. To scale down, follow the manual: a stopped node is still a member.
replicas: 3
# With false, nodes share a machine when there is no other.
oneNodePerMachine: true

# Kubernetes does not let an upgrade change these.
storage:
  size: 10Gi
  # By default the cluster's default class.
  className: ""

# A Secret of your own, with the keys cluster.secret, operator.token and data.key. Without one, the installation creates it.
existingSecret: ""

# More tables for cluster.toml, as text. The chart writes [cluster], [security] and [[nodes]].
config: ""
# More variables, as in a pod, such as MESTO_METRICS_TOKEN.
env: []

service:
  type: ClusterIP
  port: 80
  annotations: {}
clusterDomain: cluster.local

resources:
  requests: { cpu: 250m, memory: 1Gi }
podAnnotations: {}
nodeSelector: {}
tolerations: []

# Only while you rotate the data key: each pod uses a writable copy of data.key, in memory.
writableDataKey: false
# Only for `mesto recover` and `mesto restore`: the pods hold their volumes, and run no node.
maintenance: false
