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
# The real apiserver writes the status of a new one by itself, so an update can meet a conflict.
vary: []
cases:
  no spec: { create: { spec: null } }
  too late: { create: { spec.matchingPrecedence: 10001 } }
  an unknown method: { create: { spec.distinguisherMethod.type: ByGroup } }
  an empty rule: { create: { 'spec.rules[0]': {} } }
  empty requests: { create: { 'spec.rules[0].resourceRules': [{}], 'spec.rules[0].nonResourceRules': [{}] } }
  an unknown verb: { create: { 'spec.rules[0].resourceRules[0].verbs': [read] } }
  wrong paths: { create: { 'spec.rules[0].nonResourceRules[0].nonResourceURLs': [healthz, /a//b, '/*/a', '/a/*'] } }
  the first: { create: { spec.matchingPrecedence: 1 } }
  all and one: { create: { 'spec.rules[0].resourceRules[0].verbs': ['*', get] } }
  a user of another kind: { create: { 'spec.rules[0].subjects[0].kind': User } }
