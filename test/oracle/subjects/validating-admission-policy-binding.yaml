manifest:
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata: { name: sample-policy-binding }
  spec:
    policyName: absent-policy
    validationActions: [Deny]
    paramRef: { name: limits, namespace: default, parameterNotFoundAction: Deny }
    matchResources:
      namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: $namespace } }
      excludeResourceRules: [{ apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments] }]
skip: [spec.matchResources.namespaceSelector]
cases:
  a name and a selector: { create: { spec.paramRef.selector: { matchLabels: { a: b } } } }
  a name with a slash: { create: { spec.paramRef.name: a/b } }
  deny and warn: { create: { spec.validationActions: [Deny, Warn] } }
  an action twice: { create: { spec.validationActions: [Audit, Audit] } }
