import { inherited } from './directives.ts';
import { type Directive, parseConfig } from './parse-config.ts';

/** The servers defined by an nginx configuration. */
export interface Servers {
  /** The `server` blocks, by listening port. */
  readonly byPort: ReadonlyMap<number, readonly Directive[]>;
  /** The addresses in each `upstream` block. */
  readonly upstreams: ReadonlyMap<string, readonly string[]>;
}

/** Lists a configuration's servers. Those that name no logs write to the `logs` directory. */
export function listServers(config: readonly Directive[], logs: string): Servers {
  const http = config.flatMap((each) => (each.name === 'http' ? (each.block ?? []) : []));
  const defaults = parseConfig(`access_log ${logs}/access.log; error_log ${logs}/error.log;`, '');
  const servers = http
    .filter(({ name }) => name === 'server')
    .map((server) => [http, config, defaults].reduce(inherit, server));
  const byPort = new Map<number, Directive[]>();
  for (const server of servers) {
    for (const port of getListenPorts(server))
      byPort.set(port, [...(byPort.get(port) ?? []), server]);
  }
  const upstreams = http
    .filter(({ name }) => name === 'upstream')
    .map((each) => [
      each.args[0] ?? '',
      getDirectiveArgs(each, 'server').map(([host = '']) => host),
    ]);
  return { byPort, upstreams: new Map(upstreams as [string, string[]][]) };
}

/** Returns the arguments of every directive with this name in a block. */
export function getDirectiveArgs({ block = [] }: Directive, name: string): (readonly string[])[] {
  return block.filter((each) => each.name === name).map(({ args }) => args);
}

function inherit(server: Directive, outer: readonly Directive[]): Directive {
  const isInherited = ({ name }: Directive) =>
    inherited.includes(name) && getDirectiveArgs(server, name).length === 0;
  return { ...server, block: [...(server.block ?? []), ...outer.filter(isInherited)] };
}

function getListenPorts(server: Directive): Set<number> {
  const ports = getDirectiveArgs(server, 'listen').map(([address = '']) =>
    Number(/(\d+)$/.exec(address)?.[1]),
  );
  return new Set(ports.length > 0 ? ports.map((port) => port || 80) : [80]);
}
