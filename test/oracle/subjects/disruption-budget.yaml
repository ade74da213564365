manifest:
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: { name: web }
  spec:
    minAvailable: 50%
    unhealthyPodEvictionPolicy: AlwaysAllow
    selector: { matchLabels: { app: web } }
status: { disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2 }
cases:
  selector by expression: { create: { spec.selector: { matchExpressions: [{ key: app, operator: In, values: [web] }] } } }
  selector with Equals: { create: { spec.selector: { matchExpressions: [{ key: app, operator: Equals, values: [web] }] } } }
  both numbers: { create: { spec.maxUnavailable: 1 } }
  more than all: { create: { spec.minAvailable: 150% } }
  below zero: { create: { spec.minAvailable: null, spec.maxUnavailable: -1 } }
