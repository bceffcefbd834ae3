# Helm refuses unknown and invalid values, and names them.

# There is no published image. See docs/kubernetes/install.md for how to build and push one.
image: localhost/gossip:dev
imagePullPolicy: IfNotPresent
# Secrets with the credentials of the registry, such as [{name: registry}]. The pods of Simulations use them too.
imagePullSecrets: []

# Your MinIO or another S3-compatible store. These values become the Secret gossip-storage.
storage:
  # host:port or https://host:port
  endpoint: ""
  user: ""
  password: ""
  # Optional. By default, Gossip asks the store for its region.
  region: ""
  # The PEM certificate of your own certificate authority: --set-file storage.ca=ca.pem
  ca: ""
  # The name of your own Secret, instead of the values above. It must have MINIO_ENDPOINT, MINIO_USER and MINIO_PASSWORD, and
  # can have MINIO_REGION and MINIO_CA. It must exist in each namespace with Simulations.
  existingSecret: ""

# Namespaces with Simulations, in addition to the release's own. They must exist.
namespaces: []

# Adds a ClusterRole that can read all namespaces and nodes. The operator then plays Simulations in every namespace with the
# label gossip.io/simulations=true, and checks whether the machines have enough room.
clusterReader:
  enabled: false

operator:
  # One operator is the leader, the others are on standby.
  replicas: 2
  # Additional flags, such as [--simulations-at-once=8]. `gossip operator --help` lists them.
  arguments: []
  resources:
    requests:
      cpu: 50m
      memory: 128Mi
      ephemeral-storage: 16Mi
    limits:
      memory: 256Mi
      ephemeral-storage: 128Mi

# The page, which shows results in a browser.
page:
  enabled: true
  # Additional flags, such as [--public-url=https://gossip.example.org]. `gossip serve --help` lists them.
  arguments: []
  resources:
    requests:
      cpu: 50m
      memory: 128Mi
      ephemeral-storage: 16Mi
    limits:
      memory: 1Gi
      ephemeral-storage: 128Mi

# Adds a PodMonitor, alerts and a Grafana dashboard. Requires the CustomResourceDefinitions of the Prometheus operator.
monitoring:
  enabled: false
