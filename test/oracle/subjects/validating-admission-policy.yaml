manifest:
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  metadata: { name: sample-policy }
  spec:
    failurePolicy: Fail
    paramKind: { apiVersion: v1, kind: ConfigMap }
    matchConstraints:
      matchPolicy: Exact
      namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: $namespace } }
      resourceRules:
        - { apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments], resourceNames: [web], scope: Namespaced }
    matchConditions: [{ name: not-dry, expression: '!request.dryRun' }]
    variables: [{ name: replicas, expression: 'object.spec.?replicas.orValue(1)' }]
    validations:
      - { expression: variables.replicas < 5, message: too many, messageExpression: "'has ' + string(variables.replicas)", reason: Forbidden }
    auditAnnotations: [{ key: replicas, valueExpression: string(variables.replicas) }]
ignore: [metadata.managedFields, status]
skip: [spec.matchConstraints.namespaceSelector]
cases:
  all groups and one: { create: { 'spec.matchConstraints.resourceRules[0].apiGroups': ['*', apps] } }
  all operations and one: { create: { 'spec.matchConstraints.resourceRules[0].operations': ['*', CREATE] } }
  all resources and one: { create: { 'spec.matchConstraints.resourceRules[0].resources': ['*', pods] } }
  all subresources and one: { create: { 'spec.matchConstraints.resourceRules[0].resources': ['pods/*', pods/log, '*/scale', a/scale, '*/*'] } }
  a name twice: { create: { 'spec.matchConstraints.resourceRules[0].resourceNames': [a, a, a/b] } }
  a key twice: { create: { 'spec.auditAnnotations[1]': { key: replicas, valueExpression: 'null' } } }
  params without a kind: { create: { spec.paramKind: null, 'spec.validations[0].expression': params.a == 1 } }
  a kind with a wrong group: { create: { spec.paramKind.apiVersion: A_b/V1 } }
  a number as the result: { create: { 'spec.validations[0].expression': 1 + 1 } }
  a message of two lines: { create: { 'spec.validations[0].message': "a\nb" } }
  a blank message: { create: { 'spec.validations[0].message': ' ' } }
  an unknown variable: { create: { 'spec.validations[0].expression': variables.other > 1 } }
