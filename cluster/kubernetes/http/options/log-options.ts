import { invalid } from 'course/kit';
import { forbiddenValue, invalidValue } from '#apimachinery';
import { readNumber } from './read-number.ts';

const bounds = [
  ['tailLines', 0, 'must be greater than or equal to 0'],
  ['limitBytes', 1, 'must be greater than 0'],
  ['sinceSeconds', 1, 'must be greater than 0'],
] as const;

/** Throws ApiError 400 and 422. Upstream: upstream ValidatePodLogOptions. */
export function checkLogOptions(query: URLSearchParams, pod: string): void {
  const mistakes = bounds.flatMap(([name, least, why]) => {
    const value = readNumber(query, name) ?? least;
    return value < least ? [invalidValue(name, value, why)] : [];
  });
  if (query.get('sinceSeconds') && query.get('sinceTime'))
    mistakes.push(
      forbiddenValue('[]', 'at most one of `sinceTime` or `sinceSeconds` may be specified'),
    );
  if (mistakes.length > 0) throw invalid({ group: '', kind: 'PodLogOptions' }, pod, mistakes);
}
