# Scrapes pods in all namespaces that Prometheus can read. Runners and workers have no Service.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: gossip
spec:
  # Metrics get the labels job="gossip" and app_kubernetes_io_component.
  jobLabel: app.kubernetes.io/name
  podTargetLabels: [app.kubernetes.io/component]
  namespaceSelector:
    any: true
  selector:
    matchLabels:
      app.kubernetes.io/name: gossip
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values: [operator, page, runner, worker]
  podMetricsEndpoints:
    # Operator and web UI.
    - port: http
    # Runners and workers.
    - port: progress
