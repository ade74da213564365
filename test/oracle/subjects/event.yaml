manifest:
  apiVersion: v1
  kind: Event
  metadata: { name: web }
  involvedObject: { kind: Pod, name: web, namespace: $namespace }
  type: Normal
  reason: Started
  message: It runs.
  count: 1
cases:
  with a time and no reporter: { create: { eventTime: '2025-01-01T00:00:00.000000Z' } }
