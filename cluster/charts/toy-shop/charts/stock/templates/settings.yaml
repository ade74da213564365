apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-stock
data:
  region: {{ .Values.global.region | quote }}
