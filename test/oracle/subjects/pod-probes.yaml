# Probes, hooks, and the containers that come first.
manifest:
  apiVersion: v1
  kind: Pod
  metadata: { name: web }
  spec:
    automountServiceAccountToken: false
    initContainers:
      - { name: prepare, image: busybox }
      - { name: proxy, image: envoy, restartPolicy: Always, startupProbe: { grpc: { port: 9000 } } }
    containers:
      - name: web
        image: 'nginx:1.27'
        livenessProbe:
          httpGet: { path: /healthz, port: http, scheme: HTTPS, httpHeaders: [{ name: Accept, value: text }] }
          initialDelaySeconds: 3
          timeoutSeconds: 2
          periodSeconds: 5
          successThreshold: 1
          failureThreshold: 2
          terminationGracePeriodSeconds: 10
        readinessProbe: { tcpSocket: { port: 80 }, successThreshold: 2 }
        lifecycle:
          postStart: { exec: { command: [date] } }
          preStop: { sleep: { seconds: 5 } }
vary: [spec.initContainers, 'spec.containers[0].livenessProbe', 'spec.containers[0].readinessProbe', 'spec.containers[0].lifecycle']
cases:
  two ways to ask: { create: { 'spec.containers[0].livenessProbe.exec.command': [date] } }
  two ways to tell: { create: { 'spec.containers[0].lifecycle.preStop.httpGet.port': 80 } }
  a port as a text: { create: { 'spec.containers[0].readinessProbe.tcpSocket.port': '80' } }
  time to end for readiness: { create: { 'spec.containers[0].readinessProbe.terminationGracePeriodSeconds': 5 } }
  a name in both lists: { create: { 'spec.initContainers[0].name': web } }
  a sidecar that ends: { create: { 'spec.initContainers[1].restartPolicy': Never } }
  a hook of an init container: { create: { 'spec.initContainers[0].lifecycle.preStop.exec.command': [date] } }
