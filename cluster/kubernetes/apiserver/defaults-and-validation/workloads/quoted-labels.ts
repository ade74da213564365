import type { LabelSelector, StringMap } from 'course/kit';

/** Labels as the real server quotes them: in the order of their keys. */
export function quoteLabels(labels: StringMap | undefined): StringMap | null {
  if (!labels) return null;
  return Object.fromEntries(Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** The same for a selector, which leaves out what is empty. */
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
