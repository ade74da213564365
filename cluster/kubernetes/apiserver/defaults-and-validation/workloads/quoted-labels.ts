import type { LabelSelector, StringMap } from 'course/kit';

/** Returns labels as upstream shows them in an error message, sorted by key. */
export function quoteLabels(labels: StringMap | undefined): StringMap | null {
  if (!labels) return null;
  return Object.fromEntries(Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/**
 * Returns a selector as upstream shows it in an error message, with sorted labels and no empty
 * fields.
 */
export function quoteSelector(selector: LabelSelector | undefined): object | null {
  if (!selector) return null;
  const { matchLabels = {}, matchExpressions = [] } = selector;
  const terms = matchExpressions.map(({ key = '', operator = '', values }) => ({
    key,
    operator,
    values,
  }));
  return {
    ...(Object.keys(matchLabels).length > 0 && { matchLabels: quoteLabels(matchLabels) }),
    ...(terms.length > 0 && { matchExpressions: terms }),
  };
}
