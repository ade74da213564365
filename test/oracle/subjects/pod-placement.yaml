manifest:
  apiVersion: v1
  kind: Pod
  metadata: { name: web, labels: { app: web, version: one } }
  spec:
    automountServiceAccountToken: false
    containers: [{ name: web, image: 'nginx:1.27' }]
    nodeSelector: { disk: ssd }
    schedulingGates: [{ name: example.com/wait }]
    tolerations: [{ key: gpu, operator: Equal, value: big, effect: NoExecute, tolerationSeconds: 60 }]
    topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector: { matchLabels: { app: web } }
        minDomains: 2
        nodeTaintsPolicy: Honor
        matchLabelKeys: [version]
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
            - matchExpressions: [{ key: zone, operator: In, values: [a] }]
              matchFields: [{ key: metadata.name, operator: NotIn, values: [node-1] }]
        preferredDuringSchedulingIgnoredDuringExecution:
          - { weight: 10, preference: { matchExpressions: [{ key: cores, operator: Gt, values: ['4'] }] } }
      podAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 10
            podAffinityTerm: { topologyKey: zone, labelSelector: { matchLabels: { app: db } }, namespaces: [shop] }
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector: { matchExpressions: [{ key: app, operator: In, values: [web] }] }
vary: [spec.nodeSelector, spec.schedulingGates, spec.tolerations, spec.topologySpreadConstraints, spec.affinity]
cases:
  a node behind a gate: { create: { spec.nodeName: node-1 } }
  a node with a wrong name: { create: { spec.nodeName: Node_1, spec.schedulingGates: null } }
  a gate twice: { create: { 'spec.schedulingGates[1].name': example.com/wait } }
  a value that only exists: { create: { 'spec.tolerations[0].operator': Exists } }
  time for another effect: { create: { 'spec.tolerations[0].effect': NoSchedule } }
  all taints: { create: { spec.tolerations: [{ operator: Exists }] } }
  spread twice: { create: { 'spec.topologySpreadConstraints[1]': { maxSkew: 2, topologyKey: zone, whenUnsatisfiable: DoNotSchedule } } }
  domains that are only wished: { create: { 'spec.topologySpreadConstraints[0].whenUnsatisfiable': ScheduleAnyway } }
  spread by a key that is selected: { create: { 'spec.topologySpreadConstraints[0].matchLabelKeys': [app] } }
  old labels of nodes: { create: { spec.nodeSelector: { beta.kubernetes.io/os: linux }, 'spec.topologySpreadConstraints[0].topologyKey': failure-domain.beta.kubernetes.io/zone, 'spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].preference.matchExpressions[0].key': node-role.kubernetes.io/master } }
  values that only exist: { create: { 'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].operator': Exists } }
  neighbours of its version: { create: { 'spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].matchLabelKeys': [version, missing], 'spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm.mismatchLabelKeys': [version] } }
  neighbours by a key that is selected: { create: { 'spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].matchLabelKeys': [app] } }
  neighbours by a label that is selected: { create: { 'spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm.matchLabelKeys': [app] } }
  neighbours by keys alone: { create: { 'spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]': { topologyKey: zone, matchLabelKeys: [tier], mismatchLabelKeys: [tier] } } }
  one more gate: { update: { 'spec.schedulingGates[1].name': other } }
  one more toleration: { update: { 'spec.tolerations[3]': { key: a, operator: Exists } } }
  a wrong toleration later: { update: { 'spec.tolerations[3]': { key: a, operator: Equals } } }
  fewer nodes behind a gate: { update: { spec.nodeSelector.zone: a, 'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[1]': { key: a, operator: Exists } } }
  more nodes behind a gate: { update: { 'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[1].matchExpressions': [{ key: a, operator: Exists }] } }
  fewer nodes without a gate: { given: { spec.schedulingGates: null }, update: { spec.nodeSelector.zone: a } }
  bound behind a gate: { request: POST $object/binding, body: &binding { apiVersion: v1, kind: Binding, metadata: { name: web }, target: { name: node-1 } } }
  bound: { given: { spec.schedulingGates: null }, request: POST $object/binding, body: *binding }
  bound again: { given: { spec.schedulingGates: null, spec.nodeName: node-2 }, request: POST $object/binding, body: *binding }
  bound to nothing: { request: POST $object/binding, body: { apiVersion: v1, kind: Binding, metadata: { name: web }, target: { kind: Service } } }
  bound by another name: { request: POST $object/binding, body: { apiVersion: v1, kind: Binding, metadata: { name: db }, target: { name: node-1 } } }
  evicted: { request: POST $object/eviction, body: { apiVersion: policy/v1, kind: Eviction, metadata: { name: web } } }
  evicted by another name: { request: POST $object/eviction, body: { apiVersion: policy/v1, kind: Eviction, metadata: { name: db } } }
  spread by label keys: { create: { metadata.labels.version: one, spec.topologySpreadConstraints: [{ maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {}, matchLabelKeys: [version, missing] }] } }
  spread by a key that is in the selector: { create: { metadata.labels.version: one, spec.topologySpreadConstraints: [{ maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { version: two } }, matchLabelKeys: [version] }] } }
  spread by a missing key that is in the selector: { create: { metadata.labels.version: one, spec.topologySpreadConstraints: [{ maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { missing: two } }, matchLabelKeys: [missing] }] } }
