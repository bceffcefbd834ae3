# Rights of the operator in its own namespace. The rights to run Simulations are in played/access.yaml.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gossip-operator
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: gossip-operator
rules:
  # The Lease by which several operators elect a leader. RBAC cannot restrict `create` to a name.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [gossip-operator]
    verbs: [get, update]
  # The operator reads its own image, and when it was installed.
  - apiGroups: [apps]
    resources: [deployments]
    resourceNames: [gossip-operator]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: gossip-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: gossip-operator
subjects:
  - kind: ServiceAccount
    name: gossip-operator
