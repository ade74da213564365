import type { Packet, RealServer, RealServers } from '#exercise/proxy/ipvs-balancer';

/**
 * What is done to a virtual server, with commas between the steps: `add a 2`, `update a 0`, `delete a`, `SYN 1`,
 * `ACK 1`, `FIN 1`, `expire 1`. Servers are letters. Clients are numbers, the ports of 10.1.0.1, or whole addresses.
 * `SYN 1-3` is `SYN 1, SYN 2, SYN 3`.
 */
export type Story = string;

/** What a story is played on. */
interface Server extends RealServers {
  receive(packet: Packet): string | undefined;
  expire(client: string): void;
}

/** One call of a virtual server's method. */
export interface Call {
  readonly method: string;
  readonly args: readonly unknown[];
}

/** A story as calls. */
export function callsOf(story: Story): Call[] {
  return story.split(', ').flatMap((step) => {
    const [what = '', whom = '', weight] = step.split(' ');
    const [first, last = first] = whom.split('-');
    if (first === last) return [callOf(what, whom, weight)];
    const count = Number(last) - Number(first) + 1;
    return Array.from({ length: count }, (_, i) => callOf(what, String(Number(first) + i)));
  });
}

function callOf(what: string, whom: string, weight?: string): Call {
  if (weight !== undefined || what === 'delete')
    return { method: `${what}RealServer`, args: [whom, ...(weight ? [Number(weight)] : [])] };
  const client = whom.includes('.') ? whom : `10.1.0.1:${whom}`;
  if (what === 'expire') return { method: what, args: [client] };
  return { method: 'receive', args: [what === 'ACK' ? { client } : { client, flag: what }] };
}

/** What each `receive` of these calls gave. */
export function answersIn(calls: readonly Call[], given: readonly unknown[]): unknown[] {
  return given.filter((_, i) => calls[i]!.method === 'receive');
}

/** The connections of each server in the list: `1 active, 2 ended`. */
export function countConnections(list: readonly RealServer[]): Record<string, string> {
  return Object.fromEntries(
    list.map(({ address, activeConn, inactiveConn }) => [
      address,
      `${activeConn} active, ${inactiveConn} ended`,
    ]),
  );
}

/** Plays a story on a virtual server on this side of the boundary. */
export function listAnswers(server: Server, story: Story): unknown[] {
  const calls = callsOf(story);
  const given = calls.map(({ method, args }) =>
    Reflect.apply(Reflect.get(server, method), server, args),
  );
  return answersIn(calls, given);
}

/** The same in one line, for tables that no learner reads; `-` is nobody. */
export function answersOf(server: Server, story: Story): string {
  return listAnswers(server, story)
    .map((answer) => answer ?? '-')
    .join(' ');
}
