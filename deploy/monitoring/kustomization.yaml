# Monitoring of Gossip with the Prometheus operator and Grafana. Install it with `kubectl apply -k deploy/monitoring`, or add
# it to the resources of your overlay. See Monitoring in docs/operate/kubernetes/operate.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: gossip
resources:
  - pods.yaml
  - alerts.yaml
configMapGenerator:
  - name: gossip-dashboard
    files: [gossip.json]
    options:
      disableNameSuffixHash: true
      labels:
        # Grafana's sidecar finds dashboards by this label.
        grafana_dashboard: "1"
labels:
  - pairs:
      app.kubernetes.io/part-of: gossip
