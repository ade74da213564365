manifest:
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: web }
  data: { color: blue }
  binaryData: { logo: AAEC }
  immutable: true
cases:
  a key with a space: { create: { 'data["a b"]': c } }
  a key in both: { create: { data.logo: c } }
  too large: { create: { data.color: '$repeat(a,1048576)' } }
