import { ApiError } from 'course/kit';

/** In which form a client wants objects: whole, as lines for people, or without all but their metadata. */
export type Form = 'Object' | 'Table' | 'PartialObjectMetadata';

/**
 * Reads the header `Accept`: the first form that there is counts. Throws ApiError 406.
 * Upstream: apiserver pkg/endpoints/handlers/negotiation/negotiate.go.
 */
export function chooseForm(
  accept: readonly string[] = [],
  possible: readonly Form[] = ['Object', 'Table', 'PartialObjectMetadata'],
): Form {
  const clauses = accept
    .join()
    .split(',')
    .map((clause) => clause.trim());
  if (clauses.join() === '') return 'Object';
  const forms = clauses.map(readClause);
  const found = forms.find((form) => form && possible.includes(form));
  if (found) return found;
  const message = 'only the following media types are accepted: application/json';
  throw new ApiError({ code: 406, reason: 'NotAcceptable', message });
}

function readClause(clause: string): Form | undefined {
  const [type = '', ...parameters] = clause.split(';').map((part) => part.trim());
  if (!['application/json', 'application/*', '*/*'].includes(type)) return undefined;
  const [, as] = /^as=(.*)$/.exec(parameters.find((each) => each.startsWith('as=')) ?? '') ?? [];
  if (as === undefined) return 'Object';
  if (as === 'Table') return 'Table';
  return /^PartialObjectMetadata(List)?$/.test(as) ? 'PartialObjectMetadata' : undefined;
}
