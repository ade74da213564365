import { type Difference, kinds } from './compare.ts';

/** The differences by their kinds, at most `most` of each. Those that read alike are shown once. */
export function formatDifferences(differences: readonly Difference[], most: number): string {
  const sections = Object.entries(kinds).flatMap(([kind, title]) => {
    const own = differences.filter((each) => each.kind === kind);
    if (own.length === 0) return [];
    const groups = groupAlike(own);
    const rest = groups.length > most ? [`  ... and ${groups.length - most} more`] : [];
    return [`${kind}: ${title} (${own.length})`, ...groups.slice(0, most).map(format), ...rest, ''];
  });
  return sections.join('\n');
}

function groupAlike(differences: readonly Difference[]): Difference[][] {
  const groups = new Map<string, Difference[]>();
  for (const each of differences) {
    const key = `${each.real}\n${each.ours}`.replace(/\[\d+\]|value: ("[^"]*"|-?\d+)/g, '');
    groups.set(key, [...(groups.get(key) ?? []), each]);
  }
  return [...groups.values()];
}

function format([first, ...alike]: Difference[]): string {
  const { subject, request, real, ours } = first!;
  const [heading = ''] = real.match(/^422 Invalid \S+ "[^"]*" is invalid: /) ?? [];
  const same = ours.startsWith(heading) ? heading : '';
  const more = alike.length > 0 ? ` (and ${alike.length} alike)` : '';
  return `  ${subject}: ${request}${more}\n    real  ${real.replace(same, '')}\n    ours  ${ours.replace(same, '')}`;
}

/** How many requests have at least one of the differences. */
export function countRequests(differences: readonly Difference[]): number {
  return new Set(differences.map(({ subject, request }) => `${subject} ${request}`)).size;
}
