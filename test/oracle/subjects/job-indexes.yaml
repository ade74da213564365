manifest:
  apiVersion: batch/v1
  kind: Job
  metadata: { name: web }
  spec:
    completionMode: Indexed
    completions: 6
    backoffLimitPerIndex: 1
    maxFailedIndexes: 2
    successPolicy: { rules: [{ succeededIndexes: '0,2-4', succeededCount: 2 }] }
    template: { spec: { restartPolicy: Never, containers: [{ name: web, image: 'nginx:1.27' }] } }
status: { completedIndexes: 0-1, failedIndexes: '3' }
# An update without completions makes the real server panic.
skip: [metadata, spec.completions, spec.template]
cases:
  indexes out of order: { create: { 'spec.successPolicy.rules[0].succeededIndexes': '3,1' } }
  a reversed interval: { create: { 'spec.successPolicy.rules[0].succeededIndexes': 3-1 } }
  an interval of one index: { create: { 'spec.successPolicy.rules[0].succeededIndexes': 3-3 } }
  an interval with three parts: { create: { 'spec.successPolicy.rules[0].succeededIndexes': 1-2-3 } }
  an open interval: { create: { 'spec.successPolicy.rules[0].succeededIndexes': 1- } }
  an index that is too large: { create: { 'spec.successPolicy.rules[0].succeededIndexes': 1-6 } }
  too many rules: { create: { spec.successPolicy.rules: [&r { succeededCount: 1 }, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r] } }
  many completions without a maximum: { create: { spec.completions: 100001, spec.maxFailedIndexes: null } }
  many completions in parallel: { create: { spec.completions: 100001, spec.parallelism: 10001, spec.maxFailedIndexes: 10001 } }
  restarts on failure: { create: { spec.template.spec.restartPolicy: OnFailure } }
  FailIndex: { create: { spec.podFailurePolicy.rules: [{ action: FailIndex, onExitCodes: { operator: In, values: [42] } }] } }
  completed and failed: { status: { status.failedIndexes: 1-2 } }
  failed indexes without a limit: { given: { spec.backoffLimitPerIndex: null, spec.maxFailedIndexes: null }, status: {} }
  success withdrawn: { givenStatus: { status.conditions: [{ type: SuccessCriteriaMet, status: 'True' }] }, status: {} }
