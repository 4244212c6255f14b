# The effect of the real chart's: only the API is open to all, and an action is reached only by an invoker
{{- if .Values.invoker.containerFactory.kubernetes.isolateUserActions }}
{{- $backend := dict "matchExpressions" (list (dict "key" "user-action-pod" "operator" "DoesNotExist")) }}
{{- $names := list (printf "%s-controller" .Release.Name) (printf "%s-nginx" .Release.Name) }}
{{- $api := dict "matchExpressions" (list (dict "key" "name" "operator" "In" "values" $names)) }}
{{- $actions := dict "matchLabels" (dict "user-action-pod" "true") }}
{{- $invokers := dict "matchLabels" (dict "name" (printf "%s-invoker" .Release.Name)) }}
{{- range $name, $policy := dict "backend" (list $backend $backend) "api" (list $api nil) "actions" (list $actions $invokers) }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $.Release.Name }}-{{ $name }}
  labels:
{{ include "openwhisk.labels" $ | indent 4 }}
spec:
  policyTypes: [Ingress]
  podSelector: {{ first $policy | toJson }}
  ingress:
    - {{ with last $policy }}from: [{podSelector: {{ toJson . }}}]{{ else }}{}{{ end }}
{{- end }}
{{- end }}
