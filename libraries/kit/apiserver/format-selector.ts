import type { SelectorRequirement } from '../labels.ts';

/**
 * Formats requirements, in order, in the syntax of `kubectl -l`: `a=1,d in (x,y),!g`. Assumes that they're well formed.
 * Upstream: apimachinery pkg/labels/selector.go, Requirement.String.
 */
export function formatSelector(requirements: readonly SelectorRequirement[]): string {
  return requirements.map(formatRequirement).join(',');
}

function formatRequirement({ key, operator, values }: SelectorRequirement): string {
  switch (operator) {
    case 'exists':
      return key;
    case '!':
      return `!${key}`;
    case 'in':
    case 'notin':
      return `${key} ${operator} (${values.toSorted().join(',')})`;
    case 'gt':
      return `${key}>${values[0]}`;
    case 'lt':
      return `${key}<${values[0]}`;
    default:
      return `${key}${operator}${values[0]}`;
  }
}
