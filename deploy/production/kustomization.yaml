# The operator, with results in your own MinIO or another S3-compatible store. Before you install it, write storage.env (see
# storage.env.example), and set your image below.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: gossip
resources:
  - ../base
  - available.yaml
# There is no published image. See docs/operate/kubernetes/install.md for how to build and push one.
images:
  - name: gossip
    newName: localhost/gossip
    newTag: dev
secretGenerator:
  - name: gossip-storage
    envs: [storage.env]
    options:
      # Runners read the Secret by this name.
      disableNameSuffixHash: true
      labels:
        app.kubernetes.io/part-of: gossip
replicas:
  - name: gossip-operator
    count: 2
patches:
  - target:
      kind: Deployment
      name: gossip-operator
    patch: |
      - op: add
        path: /spec/template/spec/priorityClassName
        value: gossip-operator
      - op: add
        path: /spec/template/spec/topologySpreadConstraints
        value:
          - maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
            labelSelector:
              matchLabels:
                app.kubernetes.io/name: gossip
                app.kubernetes.io/component: operator
