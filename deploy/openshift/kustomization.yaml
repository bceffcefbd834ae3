# For deploy/try and deploy/try-volume on a cluster that assigns the ids of pods and refuses others, as OpenShift does. Add
# this folder to `components` of the overlay that you install. Other installations need no component: only MinIO names ids.
# Do not add it if a volume already has results: MinIO opens only files that it owns.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: Deployment
      name: minio
    patch: |
      - op: remove
        path: /spec/template/spec/securityContext/runAsUser
      - op: remove
        path: /spec/template/spec/securityContext/runAsGroup
      - op: remove
        path: /spec/template/spec/securityContext/fsGroup
