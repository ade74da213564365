import type { ReplicationController, ResourceStrategy } from 'course/kit';
import { checkNotNegative, invalidValue, requiredValue } from '#apimachinery';
import { fillTemplate } from '../pods/default-pod-spec.ts';

/** Settled by upstream SetDefaults_ReplicationController and ValidateReplicationControllerSpec. */
export const replicationControllerStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, metadata, ...rest } = object as ReplicationController;
    if (!spec) return object;
    const { replicas = 1, template } = spec;
    const ofPods = template?.metadata?.labels ?? {};
    const selector = Object.keys(spec.selector ?? {}).length > 0 ? spec.selector : ofPods;
    const labels = Object.keys(metadata?.labels ?? {}).length > 0 ? metadata?.labels : ofPods;
    return {
      ...rest,
      metadata: { ...metadata, labels },
      spec: { ...spec, replicas, selector, template: fillTemplate(template) },
    } as typeof object;
  },
  validate(object) {
    const { spec } = object as ReplicationController;
    if (!spec) return [requiredValue('spec')];
    const labels = spec.template?.metadata?.labels ?? {};
    const selector = Object.entries(spec.selector ?? {});
    const fits = selector.every(([key, value]) => labels[key] === value);
    return [
      ...checkNotNegative('spec.replicas', spec.replicas),
      ...(selector.length > 0 ? [] : [requiredValue('spec.selector')]),
      ...(fits
        ? []
        : [
            invalidValue(
              'spec.template.metadata.labels',
              labels,
              '`selector` does not match template `labels`',
            ),
          ]),
    ];
  },
};
