# The volumes whose files the kubelet writes.
manifest:
  apiVersion: v1
  kind: Pod
  metadata: { name: web }
  spec:
    automountServiceAccountToken: false
    containers: [{ name: web, image: 'nginx:1.27' }]
    volumes:
      - { name: settings, configMap: { name: settings, defaultMode: 256, items: [{ key: a, path: a, mode: 256 }] } }
      - { name: login, secret: { secretName: login, defaultMode: 256 } }
      - name: self
        downwardAPI:
          defaultMode: 256
          items:
            - { path: labels, fieldRef: { fieldPath: metadata.labels }, mode: 256 }
            - { path: cpu, resourceFieldRef: { containerName: web, resource: limits.cpu } }
      - name: all
        projected:
          defaultMode: 256
          sources:
            - secret: { name: login, items: [{ key: a, path: a }] }
            - configMap: { name: settings }
            - downwardAPI: { items: [{ path: name, fieldRef: { fieldPath: metadata.name } }] }
            - serviceAccountToken: { path: token, expirationSeconds: 600 }
vary: [spec.volumes]
cases:
  a mode that is not octal: { create: { 'spec.volumes[0].configMap.defaultMode': 644 } }
  the node in a file: { create: { 'spec.volumes[2].downwardAPI.items[0].fieldRef.fieldPath': spec.nodeName } }
  two contents: { create: { 'spec.volumes[2].downwardAPI.items[1].fieldRef.fieldPath': metadata.name } }
  a path in two sources: { create: { 'spec.volumes[3].projected.sources[2].downwardAPI.items[0].path': a } }
  two sources in one: { create: { 'spec.volumes[3].projected.sources[0].configMap.name': settings } }
  a path twice: { create: { 'spec.volumes[0].configMap.items[1]': { key: b, path: a } } }
  a path in a file: { create: { 'spec.volumes[0].configMap.items[1]': { key: b, path: a/b } } }
  a path twice in what it is told: { create: { 'spec.volumes[2].downwardAPI.items[1].path': labels } }
  a token in the place of a file: { create: { 'spec.volumes[3].projected.sources[3].serviceAccountToken.path': a } }
