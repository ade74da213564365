import type { ResourceStrategy, RuntimeClass } from 'course/kit';
import { checkText, immutable, invalidValue, requiredValue } from '#apimachinery';
import { dnsLabel } from './fields/text-formats.ts';

/** Settled by kubernetes pkg/apis/node/validation/validation.go. */
export const runtimeClassStrategy: Partial<ResourceStrategy> = {
  validate(object, old) {
    const { handler } = object as unknown as RuntimeClass;
    const before = (old as unknown as RuntimeClass | undefined)?.handler;
    return [
      ...(handler ? checkText('handler', handler, dnsLabel) : [requiredValue('handler')]),
      ...(old && before !== handler ? [invalidValue('handler', handler, immutable)] : []),
    ];
  },
};
