# Rights for users who run Simulations. Bind this Role to them, as docs/operate/kubernetes/use.md describes. Note that anyone who can
# create pods can also use the Secrets of the namespace, including the storage's.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gossip-user
rules:
  - apiGroups: [gossip.io]
    resources: [graphs, simulations]
    verbs: [get, list, watch, create, update, patch, delete]
  # ConfigMaps hold custom strategies.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, list, create, update, patch, delete]
  # `gossip run --on kubernetes` fetches results through a pod with the same image as the runner's.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, create, delete]
  - apiGroups: [""]
    resources: [pods/exec]
    verbs: [get, create]
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, list, watch]
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list]
  # For troubleshooting.
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
  - apiGroups: [""]
    resources: [events]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [resourcequotas, services]
    verbs: [get, list]
  - apiGroups: [""]
    resources: [pods/portforward]
    verbs: [get, create]
