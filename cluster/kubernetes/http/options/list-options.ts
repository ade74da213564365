import { type FieldError, invalid, type ListOptions } from 'course/kit';
import { forbiddenValue, invalidValue, validateEnum } from '#apimachinery';
import { readNumber } from './read-number.ts';
import { readSelection } from './read-selection.ts';

const match = 'resourceVersionMatch';

/** What a list's query says. Throws ApiError 400 and 422. */
export function readListOptions(query: URLSearchParams): ListOptions {
  refuse([...findWrongVersion(query), ...findListMistakes(query)]);
  const [resourceVersion, resourceVersionMatch, next] = [
    query.get('resourceVersion'),
    query.get(match),
    query.get('continue'),
  ];
  const limit = Math.max(0, readNumber(query, 'limit') ?? 0);
  readNumber(query, 'timeoutSeconds');
  return {
    ...readSelection(query),
    ...(resourceVersion && { resourceVersion }),
    ...(resourceVersionMatch && { resourceVersionMatch }),
    ...(next && { continue: next }),
    ...(limit && { limit }),
  } as ListOptions;
}

/** Throws ApiError 422 for a watch that says contradictory things about where it begins. */
export function checkWatchOptions(query: URLSearchParams): void {
  refuse([...findWrongVersion(query), ...findWatchMistakes(query)]);
}

function refuse(mistakes: readonly FieldError[]): void {
  if (mistakes.length === 0) return;
  throw invalid({ group: 'meta.k8s.io', kind: 'ListOptions' }, '', mistakes);
}

function findWrongVersion(query: URLSearchParams): FieldError[] {
  const text = query.get('resourceVersion') ?? '';
  if (/^\d*$/.test(text)) return [];
  const detail = `strconv.ParseUint: parsing ${JSON.stringify(text)}: invalid syntax`;
  return [invalidValue('resourceVersion', text, detail)];
}

/** Upstream: apimachinery pkg/apis/meta/internalversion/validation/validation.go, ValidateListOptions. */
function findListMistakes(query: URLSearchParams): FieldError[] {
  const [asked, version] = [query.get(match), query.get('resourceVersion')];
  const forbid = (is: unknown, why: string) => (is ? [forbiddenValue(match, why)] : []);
  const streamed = forbiddenValue('sendInitialEvents', 'sendInitialEvents is forbidden for list');
  return [
    ...forbid(asked && !version, `${match} is forbidden unless resourceVersion is provided`),
    ...forbid(asked && query.get('continue'), `${match} is forbidden when continue is provided`),
    ...validateEnum(match, asked || undefined, ['Exact', 'NotOlderThan', '']),
    ...forbid(
      asked === 'Exact' && version === '0',
      `${match} "exact" is forbidden for resourceVersion "0"`,
    ),
    ...(query.has('sendInitialEvents') ? [streamed] : []),
  ];
}

/** Upstream: validateWatchOptions in the same file. */
function findWatchMistakes(query: URLSearchParams): FieldError[] {
  const [asked, isStreamed] = [query.get(match), query.has('sendInitialEvents')];
  const forbid = (is: unknown, why: string) => (is ? [forbiddenValue(match, why)] : []);
  return [
    ...forbid(
      isStreamed && asked !== 'NotOlderThan',
      `sendInitialEvents requires setting ${match} to NotOlderThan`,
    ),
    ...forbid(
      asked && !isStreamed,
      `${match} is forbidden for watch unless sendInitialEvents is provided`,
    ),
    ...validateEnum(match, asked || undefined, ['NotOlderThan']),
    ...forbid(asked && query.get('continue'), `${match} is forbidden when continue is provided`),
  ];
}
