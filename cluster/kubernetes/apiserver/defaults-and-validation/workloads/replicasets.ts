import type { ReplicaSet, ResourceStrategy } from 'course/kit';
import { validateNonNegativeFields } from '../fields/counts.ts';
import { defaultPodTemplate } from '../pods/default-pod-spec.ts';
import { validateReplicatedSpec, validateSelectorUnchanged } from './validate-template.ts';

/** Upstream: SetDefaults_ReplicaSet and ValidateReplicaSet. */
export const replicaSetStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec } = object as ReplicaSet;
    return {
      ...object,
      spec: { replicas: 1, ...spec, template: defaultPodTemplate(spec?.template) },
    };
  },
  validate(object, old) {
    const spec = (object as ReplicaSet).spec!;
    return [
      ...validateNonNegativeFields('spec', spec, ['replicas', 'minReadySeconds']),
      ...validateReplicatedSpec(spec),
      ...validateSelectorUnchanged(spec, old as ReplicaSet | undefined),
    ];
  },
};
