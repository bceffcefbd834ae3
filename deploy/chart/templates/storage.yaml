{{- with .Values.storage }}
{{- if and .existingSecret (or .endpoint .user .password .sessionToken .region .addressingStyle .ca) }}
{{- fail "storage.existingSecret cannot be combined with other values of storage, except storage.bucket: put them into this Secret" }}
{{- end }}
{{- end }}
{{- if not .Values.storage.existingSecret }}
{{- range $namespace := prepend .Values.namespaces .Release.Namespace | uniq }}
---
apiVersion: v1
kind: Secret
metadata:
  name: gossip-storage
  namespace: {{ $namespace }}
  labels:
    app.kubernetes.io/part-of: gossip
type: Opaque
data:
  {{- include "gossip.storageData" $ | nindent 2 }}
{{- end }}
{{- end }}
