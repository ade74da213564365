import type { Verdict } from '#exercise/proxy/network-policy';
import {
  type Drawing,
  joinSentences,
  line,
  padSpan,
  padText,
  type Span,
  span,
  t,
} from '#simulation';
import { type HostPair, hosts } from './hosts.ts';
import type { SamplePolicy } from './sample-policies.ts';

const nameWidth = 17;
const cellWidth = 9;

/** Draws the verdict for every client and server as a table, followed by the active policies. */
export function drawTable(
  getVerdict: (pair: HostPair) => Verdict,
  added: readonly SamplePolicy[],
): Drawing {
  const corner = t('from \\ to');
  const legend = [t('EGRESS: blocked at the client.'), t('INGRESS: blocked at the server.')];
  const servers = hosts.map(({ name }) => name.split('/').at(-1)!);
  const clients = hosts.map((from) => ({
    name: from.name,
    cells: hosts.map((to) =>
      from === to ? span('-', 'dim') : drawVerdict(getVerdict([from, to])),
    ),
  }));
  const heading = line(
    span(added.length > 0 ? t('Policies in shop') : t('There are no policies.'), 'strong'),
  );
  const policies = added.map(({ name, summary }) =>
    line(span(name.padEnd(nameWidth), 'accent'), t(summary)),
  );
  return {
    picture: [
      line(
        span(padText(corner, nameWidth), 'dim'),
        span(servers.map((name) => name.padEnd(cellWidth)).join(''), 'strong'),
      ),
      ...clients.map(({ name, cells }) =>
        line(name.padEnd(nameWidth), ...cells.map((cell) => padSpan(cell, cellWidth))),
      ),
      line(span(joinSentences(legend), 'dim')),
      heading,
      ...policies,
    ],
    panels: [
      {
        kind: 'table',
        widths: [5, ...servers.map(() => 3)],
        header: [corner, ...servers],
        // Six columns of capitals are too wide for a phone.
        rows: clients.map(({ name, cells }) => [
          name,
          ...cells.map(({ text, tone }) => span(text.toLowerCase(), tone)),
        ]),
        legend: legend.map((text) => text.toLowerCase()),
      },
      { kind: 'table', widths: [1, 2], header: heading, rows: policies },
    ],
  };
}

function drawVerdict(verdict: Verdict): Span {
  return verdict.allowed
    ? span(t('connection::yes'), 'good')
    : span(verdict.direction.toUpperCase(), 'bad');
}
