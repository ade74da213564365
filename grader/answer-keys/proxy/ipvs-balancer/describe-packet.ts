import type { Packet, RealServer, Scheduler } from '#exercise/proxy/ipvs-balancer';
import { VirtualServer as Reference } from '#reference/proxy/ipvs-balancer';
import type { Call } from './scenario.ts';

/** What a correct virtual server knows when a client's packet arrives. */
interface Situation {
  readonly servers: readonly RealServer[];
  readonly connection: Connection | undefined;
  /** The result of each earlier attempt to pick a server. */
  readonly picks: readonly (string | undefined)[];
  /** Deleting a server can move `#last` away from the last server picked. */
  readonly hasDeletions: boolean;
}

interface Connection {
  readonly server: string;
  active: boolean;
  /** The rule that deleted the connection, if any. */
  deletedBy?: number;
}

/** Names the rule for the last of these calls, a packet, and the facts that decide its server. */
export function describePacket(scheduler: Scheduler, calls: readonly Call[]): string {
  const { client, flag } = calls.at(-1)!.args[0] as Packet;
  const situation = replay(scheduler, calls.slice(0, -1), client);
  const { connection, servers } = situation;
  const sends = `${client} sends ${flag ? `a ${flag}` : 'a packet without a flag'}`;
  const choice = flag === 'SYN' ? ` ${describeChoice(scheduler, situation)}` : '';
  if (!connection)
    return flag === 'SYN'
      ? `${citeScheduler(scheduler, situation)}: A new client connects.${choice}`
      : `Rule 4: ${sends}, but has no connection in the table.`;
  if (connection.deletedBy)
    return `Rule ${connection.deletedBy}: ${sends}. Its connection to ${connection.server} should have been deleted by ${connection.deletedBy === 5 ? 'its previous SYN, even though no server could be picked' : `the packet that arrived while ${connection.server} wasn't in the list`}.${choice}`;
  const server = servers.find(({ address }) => address === connection.server);
  const facts = `${sends}. Its connection to ${connection.server} ${connection.active ? 'is active' : 'ended with a FIN'}, and that server ${server ? `has weight ${server.weight}` : 'is no longer in the list'}.`;
  const rule = findDeletingRule(connection, servers, flag);
  if (!rule)
    return `${flag === 'SYN' ? 'Rules 3 and 5' : connection.active && !flag ? 'Rule 3' : 'Rule 4'}: ${facts}`;
  return `Rule ${rule}: ${facts}${scheduler === 'rr' ? choice : ' That connection no longer counts when a server is picked.'}`;
}

function replay(scheduler: Scheduler, calls: readonly Call[], sender: string): Situation {
  const reference = new Reference(scheduler);
  const connections = new Map<unknown, Connection>();
  const picks: (string | undefined)[] = [];
  for (const { method, args } of calls) {
    const server: string | undefined = Reflect.apply(
      Reflect.get(reference, method),
      reference,
      args,
    );
    if (method === 'expire') connections.delete(args[0]);
    if (method !== 'receive') continue;
    const { client, flag } = args[0] as Packet;
    const old = connections.get(client);
    const rule = old && findDeletingRule(old, reference.realServers, flag);
    if (rule) old.deletedBy ??= rule;
    if (old && flag === 'FIN') old.active = false;
    if (flag !== 'SYN' || (old && !old.deletedBy)) continue;
    picks.push(server);
    if (server) connections.set(client, { server, active: true });
  }
  const hasDeletions = calls.some(({ method }) => method === 'deleteRealServer');
  return {
    servers: reference.realServers,
    connection: connections.get(sender),
    picks,
    hasDeletions,
  };
}

function findDeletingRule(
  { server, active }: Connection,
  servers: readonly RealServer[],
  flag: Packet['flag'],
): number | undefined {
  const weight = servers.find(({ address }) => address === server)?.weight;
  if (weight === undefined) return 6;
  return flag === 'SYN' && (!active || weight === 0) ? 5 : undefined;
}

function citeScheduler(scheduler: Scheduler, { servers, picks }: Situation): string {
  if (servers.every(({ weight }) => weight === 0)) return scheduler === 'rr' ? 'Rule 2' : 'Rule 8';
  if (scheduler === 'lc')
    return servers.every(({ weight }) => weight === 1) ? 'Rule 7' : 'Rules 8 and 7';
  if (picks.length === 0) return 'Rule 1';
  return picks.at(-1) ? 'Rules 1 and 2' : 'Rule 2';
}

function describeChoice(
  scheduler: Scheduler,
  { servers, connection, picks, hasDeletions }: Situation,
): string {
  if (servers.length === 0) return 'The list is empty.';
  const list = servers.map(({ address, weight, activeConn, inactiveConn }) => {
    const name = weight === 1 ? address : `${address} (weight ${weight})`;
    return scheduler === 'lc'
      ? `${name} has ${activeConn} active and ${inactiveConn} ended (cost ${activeConn * 256 + inactiveConn})`
      : name;
  });
  if (scheduler === 'lc') return `In list order, ${list.join(', ')}.`;
  const last = picks.findLast(Boolean);
  // For a returning client, the mistake is more likely in the connection table than in `#last`.
  const index =
    hasDeletions || connection ? -1 : servers.findIndex(({ address }) => address === last);
  const since =
    last && !picks.at(-1)
      ? ' Since then, there was a call in which no server could be picked.'
      : '';
  return `The list is ${list.join(', ')}, and ${last ? `the last server picked was ${last}${index < 0 ? '' : `, so #last should be ${index}`}` : 'no server has been picked yet'}.${since}`;
}
