# Everything to try Gossip: the operator, and a MinIO that keeps the results until its pod is deleted.
# This MinIO is for trials only: it is no longer maintained, and has known vulnerabilities. For results that matter, use
# deploy/production with a maintained S3 server, such as Garage.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: gossip
resources:
  - ../base
  - minio.yaml
# The images in your registry. There are no published images. See docs/operate/kubernetes/install.md for how to build and push them.
images:
  - name: gossip
    newName: localhost/gossip
    newTag: dev
  - name: minio
    newName: localhost/minio
    newTag: dev
# The credentials of MinIO. Anyone who can read this file knows the password, so use this overlay only for tests.
secretGenerator:
  - name: gossip-storage
    literals:
      - MINIO_ENDPOINT=minio:9000
      - MINIO_USER=gossip
      - MINIO_PASSWORD=only-to-try
    options:
      # Runners read the Secret by this name.
      disableNameSuffixHash: true
      labels:
        app.kubernetes.io/part-of: gossip
