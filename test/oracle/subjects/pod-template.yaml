manifest:
  apiVersion: v1
  kind: PodTemplate
  metadata: { name: web }
  template:
    metadata: { labels: { app: web }, annotations: { note: text } }
    spec:
      containers: [{ name: web, image: 'nginx:1.27' }]
      terminationGracePeriodSeconds: 20
      preemptionPolicy: Never
      priorityClassName: high
      runtimeClassName: fast
cases:
  limits alone: { create: { 'template.spec.containers[0].resources.limits.memory': 100m } }
  ports on the node: { create: { template.spec.hostNetwork: true, 'template.spec.containers[0].ports': [{ containerPort: 80 }] } }
  a guest: { create: { template.spec.ephemeralContainers: [{ name: debug, image: busybox }] } }
  a variable twice later: { update: { 'template.spec.containers[0].env': [{ name: A }, { name: A }] } }
  only a label later: { given: { template.spec.terminationGracePeriodSeconds: -1 }, update: { metadata.labels.a: b } }
  AppArmor of no container: { create: { template.metadata.annotations: { container.apparmor.security.beta.kubernetes.io/db: runtime/default } } }
  a feature that is off: { create: { template.spec.hostnameOverride: db } }
  Pod-level limits alone: { create: { template.spec.resources.limits.cpu: '1' } }
