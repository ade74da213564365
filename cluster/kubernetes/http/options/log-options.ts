import { invalid } from 'course/kit';
import { forbiddenValue } from '#apimachinery';
import { invalidIf } from '../../apiserver/defaults-and-validation/fields/validators.ts';
import { readNumber } from './read-number.ts';

const minimums = [
  ['tailLines', 0, 'must be greater than or equal to 0'],
  ['limitBytes', 1, 'must be greater than 0'],
  ['sinceSeconds', 1, 'must be greater than 0'],
] as const;

/**
 * Validates the query of a log request. Throws ApiError 400 or 422.
 * Upstream: ValidatePodLogOptions.
 */
export function validateLogOptions(query: URLSearchParams, pod: string): void {
  const errors = minimums.flatMap(([name, min, detail]) => {
    const value = readNumber(query, name) ?? min;
    return invalidIf(value < min, name, value, detail);
  });
  if (query.get('sinceSeconds') && query.get('sinceTime'))
    errors.push(
      forbiddenValue('[]', 'at most one of `sinceTime` or `sinceSeconds` may be specified'),
    );
  if (errors.length > 0) throw invalid({ group: '', kind: 'PodLogOptions' }, pod, errors);
}
