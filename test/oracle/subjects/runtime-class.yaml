manifest:
  apiVersion: node.k8s.io/v1
  kind: RuntimeClass
  metadata: { name: sample-runtime }
  handler: runsc
  overhead: { podFixed: { cpu: 250m } }
  scheduling: { nodeSelector: { sandbox: gvisor }, tolerations: [{ key: sandbox, operator: Exists }] }
