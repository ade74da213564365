manifest:
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: { name: sample-priority }
  value: 1000
  preemptionPolicy: Never
  description: For samples.
cases:
  a name of the system: { create: { metadata.name: system-sample } }
