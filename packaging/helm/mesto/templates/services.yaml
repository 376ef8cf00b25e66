# For clients: the nodes that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "mesto.name" . }}
  labels: {{- include "mesto.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "mesto.selector" . | nindent 4 }}
  ports:
    - { name: http, port: {{ .Values.service.port }}, targetPort: http }
---
# For the nodes, which must find each other before any is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "mesto.name" . }}-nodes
  labels: {{- include "mesto.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "mesto.selector" . | nindent 4 }}
  ports:
    - { name: http, port: 8101, targetPort: http }
    - { name: peer, port: 8201, targetPort: peer }
