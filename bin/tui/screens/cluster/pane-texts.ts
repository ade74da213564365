import { breakCommand } from '../../../../content/index.ts';
import { type Line, span, wrapLine } from '../../../../text/index.ts';
import type { ClusterState, Pane } from './cluster-state.ts';
import { kindsOf } from './log/read-request.ts';
import { words } from './wording.ts';

export function paneTitle({ resource }: ClusterState, pane: Pane): string {
  return pane === 'objects' ? kindsOf(resource) : words.titles[pane];
}

/** What of all is shown. */
export function paneNote({ namespace, onlyMine, all }: ClusterState, pane: Pane): string {
  if (pane === 'objects') return words.inNamespace(namespace);
  if (pane !== 'log') return '';
  return [onlyMine && words.onlyMine, all && words.all].filter(Boolean).join(', ');
}

/** What stands where there is nothing. */
export function emptyPane(
  { resource, onlyMine }: ClusterState,
  pane: Pane,
  columns: number,
  cd: () => string,
): Line[] {
  if (pane === 'log')
    return wrapLine([span(onlyMine ? words.nothingMine : words.nothingYet, 'muted')], columns);
  if (resource !== 'pods') return [[span(words.nothingOf(resource), 'muted')]];
  return [
    [span(words.noPods)],
    ...words.tryThis(cd()).flatMap((command) => commandLines(command, columns)),
  ];
}

/** A command, in rows that can be copied together. */
export function commandLines(command: string, columns: number, ...looks: 'strong'[]): Line[] {
  return breakCommand(command, columns - 2).map((row) => [span(`  ${row}`, 'accent', ...looks)]);
}
