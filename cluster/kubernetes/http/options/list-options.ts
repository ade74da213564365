import { type FieldError, invalid, type ListOptions } from 'course/kit';
import { forbiddenValue, invalidValue, validateEnum } from '#apimachinery';
import { readNumber } from './read-number.ts';
import { readSelectors } from './read-selectors.ts';

const matchParam = 'resourceVersionMatch';

/** Parses the query of a list request. Throws ApiError 400 or 422. */
export function readListOptions(query: URLSearchParams): ListOptions {
  throwIfInvalid([...validateResourceVersion(query), ...validateListOptions(query)]);
  const [resourceVersion, resourceVersionMatch, continueToken] = [
    query.get('resourceVersion'),
    query.get(matchParam),
    query.get('continue'),
  ];
  const limit = Math.max(0, readNumber(query, 'limit') ?? 0);
  readNumber(query, 'timeoutSeconds');
  return {
    ...readSelectors(query),
    ...(resourceVersion && { resourceVersion }),
    ...(resourceVersionMatch && { resourceVersionMatch }),
    ...(continueToken && { continue: continueToken }),
    ...(limit && { limit }),
  } as ListOptions;
}

/** Throws ApiError 422 if a watch's options conflict about where it starts. */
export function requireValidWatchOptions(query: URLSearchParams): void {
  throwIfInvalid([...validateResourceVersion(query), ...validateWatchOptions(query)]);
}

function throwIfInvalid(errors: readonly FieldError[]): void {
  if (errors.length === 0) return;
  throw invalid({ group: 'meta.k8s.io', kind: 'ListOptions' }, '', errors);
}

function validateResourceVersion(query: URLSearchParams): FieldError[] {
  const text = query.get('resourceVersion') ?? '';
  if (/^\d*$/.test(text)) return [];
  const detail = `strconv.ParseUint: parsing ${JSON.stringify(text)}: invalid syntax`;
  return [invalidValue('resourceVersion', text, detail)];
}

/** Upstream: apimachinery pkg/apis/meta/internalversion/validation/validation.go, ValidateListOptions. */
function validateListOptions(query: URLSearchParams): FieldError[] {
  const [versionMatch, version] = [query.get(matchParam), query.get('resourceVersion')];
  const forbidIf = (condition: unknown, detail: string) =>
    condition ? [forbiddenValue(matchParam, detail)] : [];
  const initialEventsError = forbiddenValue(
    'sendInitialEvents',
    'sendInitialEvents is forbidden for list',
  );
  return [
    ...forbidIf(
      versionMatch && !version,
      `${matchParam} is forbidden unless resourceVersion is provided`,
    ),
    ...forbidIf(
      versionMatch && query.get('continue'),
      `${matchParam} is forbidden when continue is provided`,
    ),
    ...validateEnum(matchParam, versionMatch || undefined, ['Exact', 'NotOlderThan', '']),
    ...forbidIf(
      versionMatch === 'Exact' && version === '0',
      `${matchParam} "exact" is forbidden for resourceVersion "0"`,
    ),
    ...(query.has('sendInitialEvents') ? [initialEventsError] : []),
  ];
}

/** Upstream: validateWatchOptions in the same file. */
function validateWatchOptions(query: URLSearchParams): FieldError[] {
  const [versionMatch, hasSendInitialEvents] = [
    query.get(matchParam),
    query.has('sendInitialEvents'),
  ];
  const forbidIf = (condition: unknown, detail: string) =>
    condition ? [forbiddenValue(matchParam, detail)] : [];
  return [
    ...forbidIf(
      hasSendInitialEvents && versionMatch !== 'NotOlderThan',
      `sendInitialEvents requires setting ${matchParam} to NotOlderThan`,
    ),
    ...forbidIf(
      versionMatch && !hasSendInitialEvents,
      `${matchParam} is forbidden for watch unless sendInitialEvents is provided`,
    ),
    ...validateEnum(matchParam, versionMatch || undefined, ['NotOlderThan']),
    ...forbidIf(
      versionMatch && query.get('continue'),
      `${matchParam} is forbidden when continue is provided`,
    ),
  ];
}
