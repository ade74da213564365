import type { ReplicaSet, ResourceStrategy } from 'course/kit';
import { checkNotNegative, requiredValue } from '#apimachinery';
import { fillTemplate } from '../pods/default-pod-spec.ts';
import { checkSameSelector } from './deployments.ts';
import { checkPodOwner } from './validate-template.ts';

/** Settled by upstream SetDefaults_ReplicaSet and ValidateReplicaSet. */
export const replicaSetStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, ...set } = object as ReplicaSet;
    if (!spec) return object;
    const { replicas = 1, template } = spec;
    return { ...set, spec: { ...spec, replicas, template: fillTemplate(template) } };
  },
  validate(object, old) {
    const { spec } = object as ReplicaSet;
    if (!spec) return [requiredValue('spec')];
    return [
      ...checkNotNegative('spec.replicas', spec.replicas),
      ...checkNotNegative('spec.minReadySeconds', spec.minReadySeconds),
      ...checkPodOwner(spec, 'deployment'),
      ...checkSameSelector(spec, old as ReplicaSet | undefined),
    ];
  },
};
