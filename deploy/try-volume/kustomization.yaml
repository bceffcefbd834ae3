# deploy/try with the results on a volume of the cluster's default storage class, so that they are kept when MinIO's pod is
# deleted.
# This MinIO is for trials only: it is no longer maintained, and has known vulnerabilities. For results that matter, use
# deploy/production with a maintained S3 server, such as Garage.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: gossip
resources:
  - ../try
  - claim.yaml
patches:
  - target:
      kind: Deployment
      name: minio
    patch: |
      - op: replace
        path: /spec/template/spec/volumes/0
        value:
          name: data
          persistentVolumeClaim:
            claimName: minio
