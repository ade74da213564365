import { deepEqual, isObject, type ResourceStrategy } from 'course/kit';
import { immutableFieldMessage, validateNonNegative } from '#apimachinery';
import { invalidIf, requiredIf } from '../fields/validators.ts';

/** Upstream: ValidateControllerRevisionCreate and ValidateControllerRevisionUpdate. */
export const revisionStrategy: Partial<ResourceStrategy> = {
  validate: ({ data, revision }, old) => [
    ...requiredIf(!old && data === undefined, 'data', 'data is mandatory'),
    ...requiredIf(
      !old && data !== undefined && !isObject(data),
      'data',
      'data must be a valid JSON object',
    ),
    ...validateNonNegative('revision', revision as number | undefined),
    ...invalidIf(old && !deepEqual(data, old.data), 'data', data ?? null, immutableFieldMessage),
  ],
};
