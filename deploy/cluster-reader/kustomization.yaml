# With this component, the operator runs Simulations in every namespace with the label gossip.io/simulations=true, and
# checks whether the machines have enough room. It can read all namespaces and machines of the cluster. Add this folder to
# `components` of the overlay that you install.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - access.yaml
patches:
  - target:
      kind: Deployment
      name: gossip-operator
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/args/-
        value: --namespace-selector=gossip.io/simulations=true
