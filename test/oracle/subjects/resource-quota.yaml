manifest:
  apiVersion: v1
  kind: ResourceQuota
  metadata: { name: web }
  spec:
    hard: { pods: '10' }
    scopes: [NotTerminating]
    scopeSelector: { matchExpressions: [{ scopeName: PriorityClass, operator: In, values: [high] }] }
status: { hard: { pods: '10' }, used: { pods: '1' } }
cases:
  all kinds of names: { create: { spec: { hard: { requests.cpu: 500m, limits.memory: 1Gi, services.nodeports: '1', count/jobs.batch: '2', requests.nvidia.com/gpu: '1' } } } }
  an unknown name: { create: { spec: { hard: { deployments: '1' } } } }
  storage alone: { create: { spec: { hard: { storage: 1Gi } } } }
  half a Pod: { create: { spec.hard.pods: 500m } }
  Services in a scope: { create: { spec.hard.services: '1' } }
  processors of BestEffort: { create: { spec.hard.cpu: '1', spec.scopes: [BestEffort] } }
  conflicting scopes: { create: { spec.scopes: [Terminating, NotTerminating] } }
  values for Exists: { create: { 'spec.scopeSelector.matchExpressions[0].operator': Exists } }
  values for BestEffort: { create: { 'spec.scopeSelector.matchExpressions[0].scopeName': BestEffort } }
  requests above limits: { create: { spec: { hard: { requests.cpu: '2', limits.cpu: '1' } } } }
  claims of an attributes class: { create: { spec.hard: { requests.storage: 1Gi }, spec.scopes: null, spec.scopeSelector.matchExpressions: [{ scopeName: VolumeAttributesClass, operator: In, values: [fast] }] } }
  Pods of an attributes class: { create: { spec.hard: { pods: '1' }, spec.scopes: null, spec.scopeSelector.matchExpressions: [{ scopeName: VolumeAttributesClass, operator: In, values: [fast] }] } }
