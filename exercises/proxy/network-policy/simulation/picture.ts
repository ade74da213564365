import type { Verdict } from '#exercise/proxy/network-policy';
import { type Line, line, type Span, span } from '#simulation';
import { type Call, type Host, hosts } from './hosts.ts';
import type { Offer } from './offers.ts';

const nameWidth = 17;
const cellWidth = 9;

/** A table of all clients and servers, and below it the policies. */
export function drawTable(verdictOf: (call: Call) => Verdict, added: readonly Offer[]): Line[] {
  const heads = hosts.map(({ name }) => name.split('/').at(-1)!.padEnd(cellWidth));
  const row = (from: Host) =>
    line(
      from.name.padEnd(nameWidth),
      ...hosts.map((to) => (from === to ? cell('-', 'dim') : verdictCell(verdictOf([from, to])))),
    );
  return [
    line(span('from \\ to'.padEnd(nameWidth), 'dim'), span(heads.join(''), 'strong')),
    ...hosts.map(row),
    line(span('EGRESS: blocked at the client. INGRESS: blocked at the server.', 'dim')),
    line(span(added.length > 0 ? 'Policies in shop' : 'There are no policies.', 'strong')),
    ...added.map(({ name, says }) => line(span(name.padEnd(nameWidth), 'accent'), says)),
  ];
}

function verdictCell(verdict: Verdict): Span {
  return verdict.allowed ? cell('yes', 'good') : cell(verdict.direction.toUpperCase(), 'bad');
}

function cell(text: string, tone: Span['tone']): Span {
  return span(text.padEnd(cellWidth), tone);
}
