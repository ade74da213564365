import { ApiError } from 'course/kit';

/** The representation that a client requests: full objects, table rows or only metadata. */
export type ResponseFormat = 'Object' | 'Table' | 'PartialObjectMetadata';

/**
 * Returns the first supported format in the `Accept` header. Throws ApiError 406 if there is none.
 * Upstream: apiserver pkg/endpoints/handlers/negotiation/negotiate.go.
 */
export function negotiateFormat(
  accept: readonly string[] = [],
  supported: readonly ResponseFormat[] = ['Object', 'Table', 'PartialObjectMetadata'],
): ResponseFormat {
  const clauses = accept
    .join()
    .split(',')
    .map((clause) => clause.trim());
  if (clauses.join() === '') return 'Object';
  const formats = clauses.map(parseAcceptClause);
  const chosen = formats.find((format) => format && supported.includes(format));
  if (chosen) return chosen;
  const message = 'only the following media types are accepted: application/json';
  throw new ApiError({ code: 406, reason: 'NotAcceptable', message });
}

function parseAcceptClause(clause: string): ResponseFormat | undefined {
  const [type = '', ...parameters] = clause.split(';').map((part) => part.trim());
  if (!['application/json', 'application/*', '*/*'].includes(type)) return undefined;
  const [, as] = /^as=(.*)$/.exec(parameters.find((each) => each.startsWith('as=')) ?? '') ?? [];
  if (as === undefined) return 'Object';
  if (as === 'Table') return 'Table';
  return /^PartialObjectMetadata(List)?$/.test(as) ? 'PartialObjectMetadata' : undefined;
}
