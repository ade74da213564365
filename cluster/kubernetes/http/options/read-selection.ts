import type { ObjectSelection } from 'course/kit';

/** Which objects a query means. */
export function readSelection(query: URLSearchParams): ObjectSelection {
  const [labelSelector, fieldSelector] = [query.get('labelSelector'), query.get('fieldSelector')];
  return { ...(labelSelector && { labelSelector }), ...(fieldSelector && { fieldSelector }) };
}
