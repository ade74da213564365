import { inherited } from './directives.ts';
import type { Directive } from './parse-config.ts';

/** What nginx' settings say about its servers. */
export interface Servers {
  /** The `server` blocks, by the ports on which they listen. */
  readonly byPort: ReadonlyMap<number, readonly Directive[]>;
  /** The addresses behind each `upstream`. */
  readonly upstreams: ReadonlyMap<string, readonly string[]>;
}

export function listServers(config: readonly Directive[]): Servers {
  const http = config.flatMap((each) => (each.name === 'http' ? (each.block ?? []) : []));
  const byPort = new Map<number, Directive[]>();
  for (const server of http
    .filter(({ name }) => name === 'server')
    .map((each) => inherit(each, http)))
    for (const port of portsOf(server)) byPort.set(port, [...(byPort.get(port) ?? []), server]);
  const upstreams = http
    .filter(({ name }) => name === 'upstream')
    .map((each) => [each.words[0] ?? '', valuesOf(each, 'server').map(([host = '']) => host)]);
  return { byPort, upstreams: new Map(upstreams as [string, string[]][]) };
}

/** The words of each directive of this name in a block. */
export function valuesOf({ block = [] }: Directive, name: string): (readonly string[])[] {
  return block.filter((each) => each.name === name).map(({ words }) => words);
}

function inherit(server: Directive, http: readonly Directive[]): Directive {
  const isTaken = ({ name }: Directive) =>
    inherited.includes(name) && valuesOf(server, name).length === 0;
  return { ...server, block: [...(server.block ?? []), ...http.filter(isTaken)] };
}

function portsOf(server: Directive): Set<number> {
  const ports = valuesOf(server, 'listen').map(([door = '']) => Number(/(\d+)$/.exec(door)?.[1]));
  return new Set(ports.length > 0 ? ports.map((port) => port || 80) : [80]);
}
