import { type FieldError, invalid, type ListOptions } from 'course/kit';
import { invalidValue, validateEnum } from '#apimachinery';
import { forbiddenIf } from '../../apiserver/defaults-and-validation/fields/validators.ts';
import { readNumber } from './read-number.ts';
import { readSelectors } from './read-selectors.ts';

const matchParam = 'resourceVersionMatch';

/** Parses the query of a list request. Throws ApiError 400 or 422. */
export function readListOptions(query: URLSearchParams): ListOptions {
  throwIfInvalid([...validateResourceVersion(query), ...validateListOptions(query)]);
  const resourceVersion = query.get('resourceVersion');
  const resourceVersionMatch = query.get(matchParam);
  const continueToken = query.get('continue');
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
  const versionMatch = query.get(matchParam);
  const version = query.get('resourceVersion');

  return [
    ...forbiddenIf(
      versionMatch && !version,
      matchParam,
      `${matchParam} is forbidden unless resourceVersion is provided`,
    ),
    ...forbiddenIf(
      versionMatch && query.get('continue'),
      matchParam,
      `${matchParam} is forbidden when continue is provided`,
    ),
    ...validateEnum(matchParam, versionMatch || undefined, ['Exact', 'NotOlderThan', '']),
    ...forbiddenIf(
      versionMatch === 'Exact' && version === '0',
      matchParam,
      `${matchParam} "exact" is forbidden for resourceVersion "0"`,
    ),
    ...forbiddenIf(
      query.has('sendInitialEvents'),
      'sendInitialEvents',
      'sendInitialEvents is forbidden for list',
    ),
  ];
}

/** Upstream: validateWatchOptions in the same file. */
function validateWatchOptions(query: URLSearchParams): FieldError[] {
  const versionMatch = query.get(matchParam);
  const hasSendInitialEvents = query.has('sendInitialEvents');

  return [
    ...forbiddenIf(
      hasSendInitialEvents && versionMatch !== 'NotOlderThan',
      matchParam,
      `sendInitialEvents requires setting ${matchParam} to NotOlderThan`,
    ),
    ...forbiddenIf(
      versionMatch && !hasSendInitialEvents,
      matchParam,
      `${matchParam} is forbidden for watch unless sendInitialEvents is provided`,
    ),
    ...validateEnum(matchParam, versionMatch || undefined, ['NotOlderThan']),
    ...forbiddenIf(
      versionMatch && query.get('continue'),
      matchParam,
      `${matchParam} is forbidden when continue is provided`,
    ),
  ];
}
