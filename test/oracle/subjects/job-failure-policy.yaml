manifest:
  apiVersion: batch/v1
  kind: Job
  metadata: { name: web }
  spec:
    podFailurePolicy:
      rules:
        - { action: FailJob, onExitCodes: { containerName: web, operator: In, values: [1, 42] } }
        - { action: Ignore, onPodConditions: [{ type: DisruptionTarget, status: 'True' }] }
    template: { spec: { restartPolicy: Never, containers: [{ name: web, image: 'nginx:1.27' }] } }
vary: [spec.podFailurePolicy]
cases:
  restarts on failure: { create: { spec.template.spec.restartPolicy: OnFailure } }
  early replacement: { create: { spec.podReplacementPolicy: TerminatingOrFailed } }
  FailIndex: { create: { 'spec.podFailurePolicy.rules[0].action': FailIndex } }
  codes and conditions: { create: { 'spec.podFailurePolicy.rules[0].onPodConditions': [{ type: Ready }] } }
  a code twice: { create: { 'spec.podFailurePolicy.rules[0].onExitCodes.values': [1, 1] } }
