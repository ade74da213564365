manifest:
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: { name: web }
  spec:
    scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
    minReplicas: 2
    maxReplicas: 5
    metrics:
      - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }
      - { type: ContainerResource, containerResource: { name: memory, container: web, target: { type: AverageValue, averageValue: 1Gi } } }
      - { type: Pods, pods: { metric: { name: packets }, target: { type: AverageValue, averageValue: 1k } } }
      - { type: Object, object: { describedObject: { kind: Service, name: web }, metric: { name: hits }, target: { type: Value, value: 2k } } }
      - { type: External, external: { metric: { name: queue }, target: { type: Value, value: '30' } } }
    behavior:
      scaleDown: { stabilizationWindowSeconds: 60, selectPolicy: Min, policies: [{ type: Pods, value: 1, periodSeconds: 60 }] }
status: { currentReplicas: 2, desiredReplicas: 3 }
cases:
  to zero: { create: { spec.minReplicas: 0, spec.metrics: null } }
  two targets: { create: { 'spec.metrics[0].resource.target.averageValue': '1', 'spec.metrics[4].external.target.averageValue': '1' } }
  two sources: { create: { 'spec.metrics[0].pods': { metric: { name: a }, target: { type: AverageValue, averageValue: '1' } } } }
  another source: { create: { 'spec.metrics[0].type': Pods } }
  a feature that is off: { create: { spec.behavior.scaleDown.tolerance: 50m } }
