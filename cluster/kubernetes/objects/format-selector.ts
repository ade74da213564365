import type { LabelSelector, LabelSelectorRequirement, StringMap } from 'course/kit';

/** Formats labels in sorted order, as in `app=web,tier=front`, or `<none>` if there are none. */
export function formatLabels(labels: StringMap = {}): string {
  const pairs = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
  return pairs.sort().join(',') || '<none>';
}

/**
 * Formats a selector, as in `app=web,tier in (back,front)`. Returns '' for an empty or missing
 * selector.
 * Upstream: apimachinery pkg/labels/selector.go, Requirement.String.
 */
export function formatSelector({ matchLabels = {}, matchExpressions = [] }: LabelSelector = {}) {
  const equalities = Object.entries(matchLabels).map(([key, value]) => ({
    key,
    text: `${key}=${value}`,
  }));
  const expressions = matchExpressions.map((each) => ({
    key: each.key,
    text: formatRequirement(each),
  }));
  const sorted = [...equalities, ...expressions].sort((a, b) =>
    a.key < b.key ? -1 : +(a.key > b.key),
  );
  return sorted.map(({ text }) => text).join(',');
}

function formatRequirement({ key, operator, values = [] }: LabelSelectorRequirement): string {
  if (operator === 'Exists') return key;
  if (operator === 'DoesNotExist') return `!${key}`;
  return `${key} ${operator === 'In' ? 'in' : 'notin'} (${[...values].sort().join(',')})`;
}
