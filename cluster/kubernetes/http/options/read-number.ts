import { badRequest } from 'course/kit';

/**
 * Parses an integer query parameter. Returns undefined if it's absent, and throws ApiError 400 if
 * it's malformed.
 */
export function readNumber(query: URLSearchParams, name: string): number | undefined {
  const text = query.get(name);
  if (!text) return undefined;
  if (/^-?\d{1,15}$/.test(text)) return Number(text);
  throw badRequest(`strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax (${name})`);
}
