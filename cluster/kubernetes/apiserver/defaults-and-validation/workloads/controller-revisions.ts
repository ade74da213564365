import { deepEqual, isObject, type ResourceStrategy } from 'course/kit';
import {
  immutableFieldMessage,
  invalidValue,
  requiredValue,
  validateNonNegative,
} from '#apimachinery';
import { errorIf } from '../fields/validators.ts';

/** Upstream: ValidateControllerRevisionCreate and ValidateControllerRevisionUpdate. */
export const revisionStrategy: Partial<ResourceStrategy> = {
  validate: ({ data, revision }, old) => [
    ...errorIf(!old && data === undefined, requiredValue('data', 'data is mandatory')),
    ...errorIf(
      !old && data !== undefined && !isObject(data),
      requiredValue('data', 'data must be a valid JSON object'),
    ),
    ...validateNonNegative('revision', revision as number | undefined),
    ...errorIf(
      old && !deepEqual(data, old.data),
      invalidValue('data', data ?? null, immutableFieldMessage),
    ),
  ],
};
