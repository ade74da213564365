manifest:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: { name: sample-cluster-role }
  rules: [{ nonResourceURLs: [/healthz], verbs: [get] }]
cases:
  paths and resources: { create: { 'rules[0].resources': [pods] } }
  aggregated: { create: { aggregationRule.clusterRoleSelectors: [{ matchLabels: { sample: 'true' } }] } }
  aggregated from nothing: { create: { aggregationRule: {} } }
  aggregated by a wrong selector: { create: { aggregationRule.clusterRoleSelectors: [{ matchExpressions: [{ key: a, operator: Equals }] }] } }
