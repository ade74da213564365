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
  conditions: [{ type: example.com/ready, status: 'True', observedGeneration: 1 }]
  observedGeneration: 1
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
  an observed generation that is omitted later: { givenStatus: {}, status: { status.observedGeneration: null, 'status.conditions[0].observedGeneration': null } }
  a negative user: { status: { status.containerStatuses: [{ name: web, user: { linux: { uid: -1, gid: -1, supplementalGroups: [-1] } } }] } }
  the resources of a container: { status: { status.containerStatuses: [{ name: web, allocatedResources: { cpu: '1' }, resources: { requests: { cpu: '1' } } }] } }
  a feature that is off: { status: { status.extendedResourceClaimStatus: { resourceClaimName: web, requestMappings: [{ containerName: web, resourceName: example.com/gpu, requestName: gpu }] } } }
