# The web UI (`gossip serve`), for access through a port-forward or a proxy. It only reads results, and has no access to the
# API server: its account has no Role, and the pod has no token.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gossip-page
automountServiceAccountToken: false
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gossip-page
  labels:
    app.kubernetes.io/name: gossip
    app.kubernetes.io/component: page
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: gossip
      app.kubernetes.io/component: page
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gossip
        app.kubernetes.io/component: page
    spec:
      serviceAccountName: gossip-page
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        # No user id: the cluster assigns one, as OpenShift does, or else that of the image applies.
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: page
          image: gossip:dev
          imagePullPolicy: IfNotPresent
          # "::" includes the addresses of IPv4.
          args:
            - serve
            - --host
            - "::"
            - --results
            - s3://simulations
            # The names of the Service below.
            - --server-name=gossip-page,gossip-page.$(POD_NAMESPACE),gossip-page.$(POD_NAMESPACE).svc,gossip-page.$(POD_NAMESPACE).svc.cluster.local
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
          envFrom:
            - secretRef:
                name: gossip-storage
            # If this Secret exists, it overrides the storage's user with a read-only one. See docs/operate/kubernetes/operate.md.
            - secretRef:
                name: gossip-storage-reader
                optional: true
          ports:
            - name: http
              containerPort: 8080
          # The web UI waits up to 300 s for the storage before it listens.
          startupProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 1
            failureThreshold: 330
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 20
            timeoutSeconds: 10
          readinessProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 50m
              memory: 128Mi
              ephemeral-storage: 16Mi
            limits:
              memory: 1Gi
              ephemeral-storage: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
---
apiVersion: v1
kind: Service
metadata:
  name: gossip-page
  labels:
    app.kubernetes.io/name: gossip
    app.kubernetes.io/component: page
spec:
  selector:
    app.kubernetes.io/name: gossip
    app.kubernetes.io/component: page
  ports:
    - name: http
      port: 8080
      targetPort: http
