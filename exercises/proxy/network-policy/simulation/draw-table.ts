import type { Verdict } from '#exercise/proxy/network-policy';
import { type Drawing, type Span, showPanels, span, type TextTable, t } from '#simulation';
import { type HostPair, hosts } from './hosts.ts';
import type { SamplePolicy } from './sample-policies.ts';

const nameWidth = 17;
const cellWidth = 9;

/** Draws the verdict for every client and server as a table, followed by the active policies. */
export function drawTable(
  getVerdict: (pair: HostPair) => Verdict,
  added: readonly SamplePolicy[],
): Drawing {
  const legend = [t('EGRESS: blocked at the client.'), t('INGRESS: blocked at the server.')];
  const servers = hosts.map(({ name }) => name.split('/').at(-1)!);
  const verdicts = hosts.map((from) =>
    hosts.map((to) => (from === to ? span('-', 'dim') : drawVerdict(getVerdict([from, to])))),
  );
  const buildTable = (setCase: (text: string) => string): TextTable => ({
    kind: 'table',
    widths: [5, ...servers.map(() => 3)],
    columns: [0, ...servers.map((_, i) => nameWidth + i * cellWidth)],
    header: [t('from \\ to'), ...servers],
    rows: verdicts.map((cells, i) => [
      hosts[i]!.name,
      ...cells.map(({ text, tone }) => span(setCase(text), tone)),
    ]),
    legend: legend.map(setCase),
  });
  const policies: TextTable = {
    kind: 'table',
    widths: [1, 2],
    columns: [0, nameWidth],
    header: [
      span(added.length > 0 ? t('Policies in shop') : t('There are no policies.'), 'strong'),
    ],
    rows: added.map(({ name, summary }) => [span(name, 'accent'), t(summary)]),
  };
  const { picture } = showPanels([buildTable((text) => text), policies]);
  // Six columns of capitals are too wide for a phone.
  return { picture, panels: [buildTable((text) => text.toLowerCase()), policies] };
}

function drawVerdict(verdict: Verdict): Span {
  return verdict.allowed
    ? span(t('connection::yes'), 'good')
    : span(verdict.direction.toUpperCase(), 'bad');
}
