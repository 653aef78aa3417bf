# Deprecated: the alert that release 0.1 had under another name. Load this file in addition to alerts.yaml if your routes
# or silences use that name. It is separate because both alerts fire for the same problem.
groups:
  - name: rumor-0.1
    rules:
      - alert: RumorMemberAway
        expr: |
          max by (job, namespace, cluster) (
              rumor_links{state="absent"}
            * on (job, namespace, instance) group_left (cluster) rumor_node_info
          ) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} of {{ $labels.cluster }} cannot be reached"
          description: Deprecated name of RumorMemberAbsent.
