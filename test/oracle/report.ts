import { type Difference, differenceKinds } from './compare.ts';

/**
 * Formats differences grouped by kind, with at most `limit` per kind. Similar differences are shown
 * once.
 */
export function formatDifferences(differences: readonly Difference[], limit: number): string {
  const sections = Object.entries(differenceKinds).flatMap(([kind, title]) => {
    const ofKind = differences.filter((each) => each.kind === kind);
    if (ofKind.length === 0) return [];
    const groups = groupSimilar(ofKind);
    const rest = groups.length > limit ? [`  ... and ${groups.length - limit} more`] : [];
    return [
      `${kind}: ${title} (${ofKind.length})`,
      ...groups.slice(0, limit).map(formatGroup),
      ...rest,
      '',
    ];
  });
  return sections.join('\n');
}

function groupSimilar(differences: readonly Difference[]): Difference[][] {
  const groups = new Map<string, Difference[]>();
  for (const each of differences) {
    const key = `${each.real}\n${each.ours}`.replace(/\[\d+\]|value: ("[^"]*"|-?\d+)/g, '');
    groups.set(key, [...(groups.get(key) ?? []), each]);
  }
  return [...groups.values()];
}

function formatGroup([first, ...similar]: Difference[]): string {
  const { subject, request, real, ours } = first!;
  const [heading = ''] = real.match(/^422 Invalid \S+ "[^"]*" is invalid: /) ?? [];
  const commonPrefix = ours.startsWith(heading) ? heading : '';
  const more = similar.length > 0 ? ` (and ${similar.length} alike)` : '';
  return `  ${subject}: ${request}${more}\n    real  ${real.replace(commonPrefix, '')}\n    ours  ${ours.replace(commonPrefix, '')}`;
}

/** Counts the requests that have at least one difference. */
export function countRequests(differences: readonly Difference[]): number {
  return new Set(differences.map(({ subject, request }) => `${subject} ${request}`)).size;
}
