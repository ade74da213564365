manifest:
  apiVersion: v1
  kind: Secret
  metadata: { name: web }
  type: Opaque
  data: { color: Ymx1ZQ== }
  stringData: { size: large }
  immutable: true
cases:
  tls without its keys: { create: { type: kubernetes.io/tls } }
  ssh-auth without its keys: { create: { type: kubernetes.io/ssh-auth } }
  basic-auth without its keys: { create: { type: kubernetes.io/basic-auth } }
  dockercfg without its keys: { create: { type: kubernetes.io/dockercfg } }
  dockerconfigjson without its keys: { create: { type: kubernetes.io/dockerconfigjson } }
  service-account-token without its keys: { create: { type: kubernetes.io/service-account-token } }
  a key with a space: { create: { 'stringData["a b"]': c } }
  too large: { create: { stringData.size: '$repeat(a,1048576)' } }
  only a password: { create: { type: kubernetes.io/basic-auth, stringData.password: a } }
  a registry without JSON: { create: { type: kubernetes.io/dockerconfigjson, 'stringData[".dockerconfigjson"]': hello } }
  a registry: { create: { type: kubernetes.io/dockerconfigjson, 'stringData[".dockerconfigjson"]': '{}' } }
  tls without PEM: { create: { type: kubernetes.io/tls, stringData: { tls.crt: a, tls.key: b } } }
