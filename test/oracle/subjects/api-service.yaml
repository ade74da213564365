manifest:
  apiVersion: apiregistration.k8s.io/v1
  kind: APIService
  metadata: { name: v1.sample.example.com }
  spec: { group: sample.example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 10 }
ignore: [metadata.managedFields, status]
cases:
  a Service: { create: { spec.service: { namespace: elsewhere, name: api }, spec.insecureSkipTLSVerify: true } }
  an empty Service: { create: { spec.service: { port: 0 } } }
  trust without a Service: { create: { spec.insecureSkipTLSVerify: true } }
  two kinds of trust: { create: { spec.service: { namespace: elsewhere, name: api }, spec.insecureSkipTLSVerify: true, spec.caBundle: YQ== } }
