import type { Deployment, ResourceStrategy } from 'course/kit';
import { validateNonNegativeFields } from '../fields/counts.ts';
import { invalidIf } from '../fields/validators.ts';
import { defaultPodTemplate } from '../pods/default-pod-spec.ts';
import { defaultUpdateStrategy, validateDeploymentStrategy } from './update-strategies.ts';
import { validateReplicatedSpec, validateSelectorUnchanged } from './validate-template.ts';

/** Upstream: SetDefaults_Deployment and ValidateDeployment. */
export const deploymentStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec } = object as Deployment;
    const defaults = { replicas: 1, revisionHistoryLimit: 10, progressDeadlineSeconds: 600 };
    const strategy = defaultUpdateStrategy(spec?.strategy, {
      maxSurge: '25%',
      maxUnavailable: '25%',
    });
    const template = defaultPodTemplate(spec?.template);
    return { ...object, spec: { ...defaults, ...spec, strategy, template } };
  },
  validate(object, old) {
    const spec = (object as Deployment).spec!;
    const { minReadySeconds = 0, progressDeadlineSeconds: deadline = 600 } = spec;
    return [
      ...validateNonNegativeFields('spec', spec, ['replicas']),
      ...validateReplicatedSpec(spec),
      ...validateDeploymentStrategy(spec.strategy),
      ...validateNonNegativeFields('spec', spec, [
        'minReadySeconds',
        'revisionHistoryLimit',
        'progressDeadlineSeconds',
      ]),
      ...invalidIf(
        deadline <= minReadySeconds,
        'spec.progressDeadlineSeconds',
        deadline,
        'must be greater than minReadySeconds',
      ),
      ...validateSelectorUnchanged(spec, old as Deployment | undefined),
    ];
  },
};
