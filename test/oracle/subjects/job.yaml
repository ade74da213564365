manifest:
  apiVersion: batch/v1
  kind: Job
  metadata: { name: web }
  spec:
    parallelism: 2
    completions: 4
    backoffLimit: 3
    activeDeadlineSeconds: 60
    ttlSecondsAfterFinished: 60
    completionMode: NonIndexed
    suspend: false
    podReplacementPolicy: Failed
    template: { metadata: { labels: { app: web } }, spec: { restartPolicy: Never, containers: [{ name: web, image: 'nginx:1.27' }] } }
status: { active: 1, ready: 1, succeeded: 1, failed: 1, startTime: '2024-06-01T00:00:00Z' }
skip: [spec.template.spec]
cases:
  Pods that run for ever: { create: { spec.template.spec.restartPolicy: null } }
  an unknown restart policy: { create: { spec.template.spec.restartPolicy: never } }
  a name with a dot: { create: { metadata.name: web.shop } }
  a name too long for a label: { create: { metadata.name: '$repeat(a,64)' } }
  a selector of its own: { create: { spec.selector.matchLabels.app: web } }
  a manual selector: { create: { spec.manualSelector: true, spec.selector.matchLabels.app: web } }
  a manual selector that is missing: { create: { spec.manualSelector: true } }
  the label of another Job: { create: { spec.template.metadata.labels.job-name: other } }
  indexed: { create: { spec.completionMode: Indexed } }
  indexed without completions: { create: { spec.completionMode: Indexed, spec.completions: null } }
  indexed with a dot: { create: { spec.completionMode: Indexed, metadata.name: web.shop } }
  indexed and growing: { given: { spec.completionMode: Indexed }, update: { spec.completions: 6, spec.parallelism: 6 } }
  indexed with more completions: { given: { spec.completionMode: Indexed }, update: { spec.completions: 6 } }
  a limit for each index: { create: { spec.backoffLimitPerIndex: 1 } }
  failed indexes: { create: { spec.completionMode: Indexed, spec.maxFailedIndexes: 9 } }
  a manager without a domain: { create: { spec.managedBy: me } }
  a new image: { update: { 'spec.template.spec.containers[0].image': 'nginx:1.28' } }
  moved while suspended: { given: { spec.suspend: true }, update: { spec.template.spec.nodeSelector.disk: ssd } }
  complete: { status: { status.active: 0, status.ready: 0, status.completionTime: '2025-01-02T00:00:00Z', status.conditions: [{ type: SuccessCriteriaMet, status: 'True' }, { type: Complete, status: 'True' }] } }
  complete too early: { status: { status.active: 0, status.ready: 0, status.completionTime: '2024-01-02T00:00:00Z', status.conditions: [{ type: SuccessCriteriaMet, status: 'True' }, { type: Complete, status: 'True' }] } }
  complete and active: { status: { status.conditions: [{ type: Complete, status: 'True' }] } }
  complete and failed: { status: { status.startTime: null, status.conditions: [{ type: SuccessCriteriaMet, status: 'True' }, { type: Complete, status: 'True' }, { type: Failed, status: 'True' }] } }
  ended but not complete: { status: { status.completionTime: '2025-01-02T00:00:00Z' } }
  fewer failures: { givenStatus: { status.failed: 3, status.succeeded: 3 }, status: { status.failed: 2 } }
  started again: { givenStatus: { status.startTime: '2024-01-01T00:00:00Z' }, status: { status.failed: 2 } }
  indexes of a plain Job: { status: { status.completedIndexes: '1' } }
