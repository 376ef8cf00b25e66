{{- $name := include "mesto.name" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "mesto.labels" . | nindent 4 }}
data:
  cluster.toml: |
    {{- include "mesto.settings" . | trim | nindent 4 }}
    {{- range $id := untilStep 1 (int (add1 .Values.replicas)) 1 }}
    {{- $host := printf "%s-%d.%s-nodes.%s.svc.%s" $name $id $name $.Release.Namespace $.Values.clusterDomain }}

    [[nodes]]
    id = {{ $id }}
    http = "{{ $host }}:8101"
    peer = "{{ $host }}:8201"
    http_listen = "0.0.0.0:8101"
    peer_listen = "0.0.0.0:8201"
    data = "/var/lib/mesto/node-{{ $id }}"
    {{- end }}
