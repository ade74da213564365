manifest:
  apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: FlowSchema
  metadata: { name: sample-flow-schema }
  spec:
    matchingPrecedence: 9000
    priorityLevelConfiguration: { name: global-default }
    distinguisherMethod: { type: ByUser }
    rules:
      - subjects: [{ kind: ServiceAccount, serviceAccount: { namespace: elsewhere, name: nobody } }]
        resourceRules: [{ verbs: [get], apiGroups: [apps], resources: [deployments], namespaces: [elsewhere] }]
        nonResourceRules: [{ verbs: ['*'], nonResourceURLs: [/healthz] }]
ignore: [metadata.managedFields, status]
cases:
  the first: { create: { spec.matchingPrecedence: 1 } }
  all and one: { create: { 'spec.rules[0].resourceRules[0].verbs': ['*', get] } }
  a user of another kind: { create: { 'spec.rules[0].subjects[0].kind': User } }
