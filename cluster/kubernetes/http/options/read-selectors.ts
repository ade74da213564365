import type { ObjectSelection } from 'course/kit';

/** Reads the label and field selectors from a query. */
export function readSelectors(query: URLSearchParams): ObjectSelection {
  const labelSelector = query.get('labelSelector');
  const fieldSelector = query.get('fieldSelector');
  return { ...(labelSelector && { labelSelector }), ...(fieldSelector && { fieldSelector }) };
}
