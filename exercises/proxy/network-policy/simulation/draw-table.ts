import type { Verdict } from '#exercise/proxy/network-policy';
import { type Line, line, type Span, span } from '#simulation';
import { type Host, type HostPair, hosts } from './hosts.ts';
import type { SamplePolicy } from './sample-policies.ts';

const nameWidth = 17;
const cellWidth = 9;

/** Draws the verdict for every client and server as a table, followed by the active policies. */
export function drawTable(
  getVerdict: (pair: HostPair) => Verdict,
  added: readonly SamplePolicy[],
): Line[] {
  const headers = hosts.map(({ name }) => name.split('/').at(-1)!.padEnd(cellWidth));
  const row = (from: Host) =>
    line(
      from.name.padEnd(nameWidth),
      ...hosts.map((to) => (from === to ? cell('-', 'dim') : verdictCell(getVerdict([from, to])))),
    );
  return [
    line(span('from \\ to'.padEnd(nameWidth), 'dim'), span(headers.join(''), 'strong')),
    ...hosts.map(row),
    line(span('EGRESS: blocked at the client. INGRESS: blocked at the server.', 'dim')),
    line(span(added.length > 0 ? 'Policies in shop' : 'There are no policies.', 'strong')),
    ...added.map(({ name, summary }) => line(span(name.padEnd(nameWidth), 'accent'), summary)),
  ];
}

function verdictCell(verdict: Verdict): Span {
  return verdict.allowed ? cell('yes', 'good') : cell(verdict.direction.toUpperCase(), 'bad');
}

function cell(text: string, tone: Span['tone']): Span {
  return span(text.padEnd(cellWidth), tone);
}
