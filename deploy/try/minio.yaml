apiVersion: apps/v1
kind: Deployment
metadata:
  name: minio
  labels:
    app.kubernetes.io/name: minio
    app.kubernetes.io/part-of: gossip
spec:
  replicas: 1
  # Two pods must not write to the same volume.
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: minio
  template:
    metadata:
      labels:
        app.kubernetes.io/name: minio
        app.kubernetes.io/part-of: gossip
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        # MinIO's image would run as root, a new volume belongs to root, and MinIO opens only files that it owns. On a
        # cluster that assigns ids, deploy/openshift removes these three.
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: minio
          image: minio
          imagePullPolicy: IfNotPresent
          args: [server, /data, --quiet, --address, ":9000"]
          env:
            - name: MINIO_ROOT_USER
              valueFrom:
                secretKeyRef:
                  name: gossip-storage
                  key: MINIO_USER
            - name: MINIO_ROOT_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: gossip-storage
                  key: MINIO_PASSWORD
            - name: MINIO_BROWSER
              value: "off"
            # MinIO looks for certificates in this folder.
            - name: HOME
              value: /tmp
          ports:
            - name: s3
              containerPort: 9000
          # Fails until MinIO can write.
          readinessProbe:
            httpGet:
              path: /minio/health/cluster
              port: s3
            periodSeconds: 2
            timeoutSeconds: 5
          livenessProbe:
            httpGet:
              path: /minio/health/live
              port: s3
            initialDelaySeconds: 30
            periodSeconds: 20
            timeoutSeconds: 10
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
              ephemeral-storage: 256Mi
            limits:
              memory: 1Gi
              # For data, tmp and the log. A pod that exceeds this is evicted, and its results are lost.
              ephemeral-storage: 11Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: data
          emptyDir:
            sizeLimit: 10Gi
        - name: tmp
          emptyDir:
            sizeLimit: 512Mi
---
apiVersion: v1
kind: Service
metadata:
  name: minio
  labels:
    app.kubernetes.io/name: minio
    app.kubernetes.io/part-of: gossip
spec:
  selector:
    app.kubernetes.io/name: minio
  ports:
    - name: s3
      port: 9000
      targetPort: s3
---
# Allows connections only from pods that write, fetch or show results, in all namespaces with Simulations. Port-forwards
# still work, because they come from the pod's own machine, and NetworkPolicies do not apply to these.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: minio
  labels:
    app.kubernetes.io/part-of: gossip
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: minio
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              app.kubernetes.io/part-of: gossip
          podSelector:
            matchLabels:
              app.kubernetes.io/name: gossip
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values: [runner, worker, fetch, page]
      ports:
        - protocol: TCP
          port: 9000
