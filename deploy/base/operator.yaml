apiVersion: apps/v1
kind: Deployment
metadata:
  # The operator reads this Deployment by its name. Pods that it creates get the same image and pull policy.
  name: gossip-operator
  labels:
    app.kubernetes.io/name: gossip
    app.kubernetes.io/component: operator
spec:
  # One operator is the leader, elected by a Lease. Additional ones are on standby.
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: gossip
      app.kubernetes.io/component: operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gossip
        app.kubernetes.io/component: operator
    spec:
      serviceAccountName: gossip-operator
      automountServiceAccountToken: true
      enableServiceLinks: false
      securityContext:
        # No user id: the cluster assigns one, as OpenShift does, or else that of the image applies.
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: gossip:dev
          imagePullPolicy: IfNotPresent
          args: [operator]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
          ports:
            - name: http
              containerPort: 8080
          startupProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 1
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 20
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 50m
              memory: 128Mi
              ephemeral-storage: 16Mi
            limits:
              memory: 256Mi
              ephemeral-storage: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
