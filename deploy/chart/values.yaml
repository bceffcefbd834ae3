# Helm refuses unknown and invalid values, and names them.

# There is no published image. See docs/operate/kubernetes/install.md for how to build and push one.
image: localhost/gossip:dev
imagePullPolicy: IfNotPresent
# Secrets with the credentials of the registry, such as [{name: registry}]. The pods of Simulations use them too.
imagePullSecrets: []

# Your MinIO or another S3-compatible store.
storage:
  # Where the results are: a bucket, or bucket/prefix.
  bucket: simulations
  # The following values become the Secret gossip-storage. The web UI restarts when they change.
  # host:port or https://host:port
  endpoint: ""
  user: ""
  password: ""
  # Only for temporary credentials.
  sessionToken: ""
  # Optional. By default, Gossip asks the store for its region.
  region: ""
  # Optional: auto, path (host/bucket) or virtual (bucket.host).
  addressingStyle: ""
  # The PEM certificate of your own certificate authority: --set-file storage.ca=ca.pem
  ca: ""
  # The name of your own Secret, instead of the values from endpoint to ca. Its keys are the variables of docs/operate/storage.md,
  # MINIO_… or AWS_…. It must exist in each namespace with Simulations. Restart the web UI yourself when you change it.
  existingSecret: ""

# Namespaces with Simulations, in addition to the release's own. They must exist.
namespaces: []

# Adds a ClusterRole that can read all namespaces and machines. The operator then runs Simulations in every namespace with the
# label gossip.io/simulations=true, and checks whether the machines have enough room.
clusterReader:
  enabled: false

operator:
  # One operator is the leader, the others are on standby.
  replicas: 2
  # Additional flags, such as [--simulations-at-once=8]. `gossip operator --help` lists them.
  arguments: []
  # Where the operator runs. For the pods of a Simulation, use its spec.pod.
  nodeSelector: {}
  tolerations: []
  resources:
    requests:
      cpu: 50m
      memory: 128Mi
      ephemeral-storage: 16Mi
    limits:
      memory: 256Mi
      ephemeral-storage: 128Mi

# The web UI, which shows results in a browser.
page:
  enabled: true
  # Additional flags, such as [--public-url=https://gossip.example.org]. `gossip serve --help` lists them.
  arguments: []
  nodeSelector: {}
  tolerations: []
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
