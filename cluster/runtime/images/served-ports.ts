import type { Container } from 'course/kit';
import { findAgnhostPort, listAgnhostUdpPorts, parseFlags } from '../shim/web/agnhost-ports.ts';
import { replacesServer, startsImageProgram } from './container-command.ts';
import { findImage } from './find-image.ts';
import type { Image } from './image.ts';

/** Returns the TCP ports that a container listens on, as far as its spec and image reveal them. */
export function listServedPorts(container: Container): number[] {
  const runs = findImage(container.image ?? '')?.runs;
  const declared = listDeclaredPorts(container);
  if (runs === 'agnhost')
    return [findAgnhostPort(getAgnhostArgs(container)) ?? [], declared].flat();
  if (!runs || !runsBuiltInServer(container))
    return [...new Set([...(getImagePorts(runs) ?? []), ...declared])];
  const [main, ...extra] = readPortSettings(container, runs);
  const defaults = getImagePorts(runs) ?? (declared.length > 0 ? declared : [80, 8080]);
  return [...new Set([...(main ? [main] : defaults), ...extra.filter(Boolean)])];
}

/**
 * Returns the TCP ports that a container's command may bind on all addresses. An image's own port
 * only counts if the command starts its server, because such images also serve as clients.
 */
export function listWildcardPorts(container: Container): number[] {
  if (runsBuiltInServer(container)) return [];
  const runs = findImage(container.image ?? '')?.runs;
  const hasHostServer = typeof runs === 'object' && !('site' in runs);
  if (hasHostServer && startsRedisReplica(container, runs.args)) return [];
  return hasHostServer && startsHostServer(container, runs.needs?.program ?? '')
    ? listServedPorts(container)
    : listDeclaredPorts(container);
}

/** A replica binds only the Pod's own addresses, so that it can reach its leader. */
function startsRedisReplica({ command, args }: Container, imageArgs: readonly string[]): boolean {
  const words = command || args ? [...(command ?? []), ...(args ?? [])] : imageArgs;
  return words.some((word) => /^--(replicaof|slaveof)\b/.test(word));
}

/** Looks for the server where a shell expects a program, because `psql -h postgres` isn't one. */
function startsHostServer({ command = [], args = [] }: Container, program: string): boolean {
  const words = [...command, ...args];
  if (command.length === 0 && (!replacesServer(args) || args[0]!.endsWith('.conf'))) return true;
  const scripts = words.filter((_, index) => index === 0 || /^-[a-z]*c$/.test(words[index - 1]!));
  const pattern = new RegExp(
    `(?:^|[;&|(\\n]|\\bexec )\\s*(?:\\S*/)?(?:${program}|mariadbd|valkey-server|docker-entrypoint)\\b`,
  );
  return scripts.some((script) => pattern.test(script));
}

/** Returns the UDP ports that a container listens on, as far as its spec and image reveal them. */
export function listServedUdpPorts(container: Container): number[] {
  const runs = findImage(container.image ?? '')?.runs;
  const agnhostPorts = runs === 'agnhost' ? listAgnhostUdpPorts(getAgnhostArgs(container)) : [];
  return [...agnhostPorts, ...listDeclaredPorts(container, 'UDP')];
}

/**
 * Returns true if the container runs one of our built-in servers. These bind only the Pod's
 * addresses, whereas most other programs bind all addresses.
 */
export function runsBuiltInServer(container: Container): boolean {
  const image = findImage(container.image ?? '');
  const runs = image?.runs;
  if (runs === 'agnhost') return findAgnhostPort(getAgnhostArgs(container)) !== undefined;
  const { command, args } = container;
  if (image && startsImageProgram(command ?? args ?? [], image)) return true;
  const isServer = typeof runs === 'object' && 'site' in runs;
  return isServer && command === undefined && !replacesServer(args);
}

function getImagePorts(runs: Image['runs'] | undefined) {
  return typeof runs === 'object' ? runs.ports : undefined;
}

/**
 * Returns the ports set by flags or environment variables, such as `-listen=:8080`, in the order of
 * the image's `portSettings`. An unset port is 0.
 */
function readPortSettings(container: Container, runs: Image['runs']): number[] {
  const { command = [], args = [], env = [] } = container;
  const settings = typeof runs === 'object' && 'site' in runs ? runs.portSettings : undefined;
  const flags = parseFlags([...command, ...args]);
  return (settings ?? [])
    .map((setting) => flags[setting] ?? env.findLast(({ name }) => name === setting)?.value)
    .map((value) => Number(value?.split(':').at(-1)) || 0);
}

/** Returns agnhost's arguments, without the program name if there is one. */
function getAgnhostArgs({ command = [], args = [] }: Container): string[] {
  const argv = [...command, ...args];
  return /^\/?agnhost$/.test(argv[0] ?? '') ? argv.slice(1) : argv;
}

/** Returns the ports declared in the container's spec. */
function listDeclaredPorts({ ports = [] }: Container, wantedProtocol = 'TCP'): number[] {
  return ports
    .filter(({ protocol = 'TCP' }) => protocol === wantedProtocol)
    .map(({ containerPort }) => containerPort);
}
