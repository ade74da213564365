manifest:
  apiVersion: v1
  kind: Pod
  metadata: { name: web }
  spec:
    automountServiceAccountToken: false
    restartPolicy: Never
    containers: [{ name: web, image: 'nginx:1.27' }]
status:
  phase: Running
  qosClass: BestEffort
  nominatedNodeName: node-1
  conditions: [{ type: example.com/ready, status: 'True' }]
  hostIP: 192.0.2.1
  hostIPs: [{ ip: 192.0.2.1 }]
  podIP: 198.51.100.1
  podIPs: [{ ip: 198.51.100.1 }]
vary: [status]
cases:
  two addresses of one family: { status: { 'status.podIPs[1].ip': 198.51.100.2 } }
  addresses of both families: { status: { 'status.podIPs[1].ip': '2001:db8::1' } }
  a container that runs again:
    givenStatus: { status.containerStatuses: [{ name: web, state: { terminated: { exitCode: 1 } } }] }
    status: { status.containerStatuses: [{ name: web, state: { running: {} } }] }
