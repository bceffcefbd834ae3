{{- /* Parts of templates that are used several times, or are longer than one line. */ -}}

{{- define "gossip.operatorArguments" -}}
- operator
{{- with .Values.namespaces }}
- --namespaces={{ prepend . $.Release.Namespace | uniq | join "," }}
{{- end }}
{{- if .Values.clusterReader.enabled }}
- --namespace-selector=gossip.io/simulations=true
{{- end }}
{{- with .Values.storage.existingSecret }}
- --storage-secret={{ . }}
{{- end }}
{{- if ne (include "gossip.results" .) "s3://simulations" }}
- {{ print "--results=" (include "gossip.results" .) | quote }}
{{- end }}
{{- range .Values.operator.arguments }}
- {{ quote . }}
{{- end }}
{{- end }}

{{- define "gossip.pageArguments" -}}
- serve
- --host
- "::"
- --results
- {{ include "gossip.results" . | quote }}
- --server-name=gossip-page,gossip-page.$(POD_NAMESPACE),gossip-page.$(POD_NAMESPACE).svc,gossip-page.$(POD_NAMESPACE).svc.cluster.local
{{- range .Values.page.arguments }}
- {{ quote . }}
{{- end }}
{{- end }}

{{- /* An upgrade with --reuse-values lacks the defaults of values that are newer than the release. */}}
{{- define "gossip.results" -}}
s3://{{ .Values.storage.bucket | default "simulations" }}
{{- end }}

{{- /* The data of the chart's own Secret. */}}
{{- define "gossip.storageData" -}}
{{- with .Values.storage -}}
MINIO_ENDPOINT: {{ required "storage.endpoint is missing: set it, storage.user and storage.password, or storage.existingSecret" .endpoint | b64enc }}
MINIO_USER: {{ required "storage.user is missing" .user | b64enc }}
MINIO_PASSWORD: {{ required "storage.password is missing" .password | b64enc }}
{{- range $name, $value := dict "MINIO_SESSION_TOKEN" .sessionToken "MINIO_REGION" .region "MINIO_ADDRESSING_STYLE" .addressingStyle "MINIO_CA" .ca }}
{{- if $value }}
{{ $name }}: {{ b64enc $value }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- /* The web UI reads the Secret when it starts. A new checksum replaces its pod. */}}
{{- define "gossip.pageAnnotations" -}}
{{- if .Values.storage.existingSecret }}null
{{- else }}{{ dict "checksum/storage" (include "gossip.storageData" . | sha256sum) | toJson }}
{{- end }}
{{- end }}

{{- define "gossip.storageSecret" -}}
{{- .Values.storage.existingSecret | default "gossip-storage" }}
{{- end }}

{{- /* The namespaceSelector that matches the operator in a NetworkPolicy. null is the policy's own namespace. */}}
{{- define "gossip.operatorNamespace" -}}
{{- $release := (index . 0).Release.Namespace }}
{{- if eq $release (index . 1) }}null
{{- else }}{{ dict "matchLabels" (dict "kubernetes.io/metadata.name" $release) | toJson }}
{{- end }}
{{- end }}
