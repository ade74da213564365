import type { ResourceStrategy, RuntimeClass } from 'course/kit';
import { immutableFieldMessage, validateString } from '#apimachinery';
import { validateLabels } from './fields/metadata.ts';
import { dnsLabel } from './fields/text-formats.ts';
import { invalidIf } from './fields/validators.ts';
import { validateResourceRequirements } from './pods/validate-resources.ts';
import { validateTolerations } from './pods/validate-tolerations.ts';

/**
 * The strategy for RuntimeClasses.
 * Upstream: kubernetes pkg/apis/node/validation/validation.go.
 */
export const runtimeClassStrategy: Partial<ResourceStrategy> = {
  validate(object, old) {
    const { handler = '', overhead, scheduling } = object as unknown as RuntimeClass;
    const oldHandler = (old as unknown as RuntimeClass | undefined)?.handler;
    return [
      ...validateString('handler', handler, dnsLabel),
      ...validateResourceRequirements('overhead', { limits: overhead?.podFixed ?? {} }),
      ...validateLabels('scheduling.nodeSelector', scheduling?.nodeSelector),
      ...validateTolerations('scheduling.tolerations.tolerations', scheduling?.tolerations),
      ...invalidIf(old && oldHandler !== handler, 'handler', handler, immutableFieldMessage),
    ];
  },
};
