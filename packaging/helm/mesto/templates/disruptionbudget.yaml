apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "mesto.name" . }}
  labels: {{- include "mesto.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "mesto.selector" . | nindent 6 }}
