# The operator and the web UI, in the namespace `gossip`, where Simulations can run too. Do not install this folder
# directly. Install an overlay, which sets the image and the storage.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: gossip
resources:
  - namespace.yaml
  - crds/graphs.yaml
  - crds/simulations.yaml
  - operator.yaml
  - page.yaml
  - access.yaml
  - network.yaml
  - played
labels:
  - pairs:
      app.kubernetes.io/part-of: gossip
    includeTemplates: true
