import { breakCommand } from '../../../../content/index.ts';
import { type Line, span, wrapLine } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import type { ClusterState, Pane } from './cluster-state.ts';
import { pluralKindOf } from './log/parse-request.ts';
import { messages } from './wording.ts';

export function paneTitle({ resource }: ClusterState, pane: Pane): string {
  return pane === 'objects' ? pluralKindOf(resource) : t(messages.titles[pane]);
}

/** Describes the pane's active filters. */
export function paneFilterNote(
  { namespace, onlyMine, showsAll }: ClusterState,
  pane: Pane,
): string {
  if (pane === 'objects') return messages.inNamespace(namespace);
  if (pane !== 'log') return '';
  return [onlyMine && t(messages.onlyMine), showsAll && t(messages.all)].filter(Boolean).join(', ');
}

/** Renders the placeholder for a pane without rows. */
export function emptyPane(
  { resource, onlyMine }: ClusterState,
  pane: Pane,
  columns: number,
  cd: () => string,
): Line[] {
  if (pane === 'log')
    return wrapLine(
      [span(t(onlyMine ? messages.noLearnerRequests : messages.noRequests), 'muted')],
      columns,
    );
  if (resource !== 'pods') return [[span(messages.noObjects(resource), 'muted')]];
  return [
    [span(t(messages.noPods))],
    ...messages.suggestedCommands(cd()).flatMap((command) => commandLines(command, columns)),
  ];
}

/** Renders a shell command, wrapped so that it can still be copied as a whole. */
export function commandLines(command: string, columns: number, ...styles: 'strong'[]): Line[] {
  return breakCommand(command, columns - 2).map((row) => [span(`  ${row}`, 'accent', ...styles)]);
}
