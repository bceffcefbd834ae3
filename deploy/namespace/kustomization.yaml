# Prepares an additional namespace for Simulations. The operator runs in the namespace `gossip`. Copy this folder for each
# namespace, and set the name in `namespace` and in namespace.yaml. The namespace also needs the Secret gossip-storage; see
# docs/operate/kubernetes/install.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: simulations
resources:
  - namespace.yaml
  - ../base/played
labels:
  - pairs:
      app.kubernetes.io/part-of: gossip
patches:
  # The namespace of the operator.
  - target:
      kind: RoleBinding
      name: gossip-simulations
    patch: |
      - op: add
        path: /subjects/0/namespace
        value: gossip
  - target:
      kind: NetworkPolicy
      name: gossip-runner
    patch: |
      - op: add
        path: /spec/ingress/0/from/0/namespaceSelector
        value:
          matchLabels:
            kubernetes.io/metadata.name: gossip
