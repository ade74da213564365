manifest:
  apiVersion: events.k8s.io/v1
  kind: Event
  metadata: { name: web }
  regarding: { kind: Pod, name: web, namespace: $namespace }
  eventTime: '2025-01-01T00:00:00.000000Z'
  type: Normal
  reason: Started
  action: Start
  note: It runs.
  reportingController: example.com/starter
  reportingInstance: one
skip: [regarding]
cases:
  a count: { create: { deprecatedCount: 1 } }
  a short series: { create: { series.count: 1 } }
