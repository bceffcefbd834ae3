apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gossip
spec:
  groups:
    - name: gossip
      rules:
        - alert: GossipHasNoLeader
          expr: max by (namespace) (gossip_operator_leader) < 1 or absent(gossip_operator_leader)
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: There is no leader among the Gossip operators, so no Simulation starts.
            description: Running Simulations continue. Check the log of the Deployment gossip-operator, and whether Prometheus can scrape it.
        - alert: GossipOperatorFails
          expr: sum by (namespace) (increase(gossip_operator_reconciliations_total{result="failed"}[10m])) > 5
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The Gossip operator in {{ $labels.namespace }} repeatedly fails to reconcile Simulations.
            description: Its log names the Simulations and the errors.
        - alert: GossipSimulationWaits
          expr: max by (namespace) (gossip_queued_seconds) > 3600
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: A Simulation has been queued for {{ $value | humanizeDuration }}.
            description: "`kubectl get simulations -A` shows what it is waiting for."
        - alert: GossipPodsFail
          expr: sum by (namespace, component) (increase(gossip_pod_failures_total[15m])) > 3
          labels:
            severity: warning
          annotations:
            summary: Pods of Simulations fail repeatedly ({{ $labels.component }}).
            description: Failed pods are replaced a few times before their Simulation fails. Check the Simulation's Events and the pods' logs.
        - alert: GossipIsNotScraped
          expr: up{job="gossip"} == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Prometheus cannot scrape the pod {{ $labels.pod }} in {{ $labels.namespace }}.
            description: If your network plugin enforces NetworkPolicies, the namespace of Prometheus needs the label gossip.io/prometheus=true.
