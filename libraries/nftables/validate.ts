import type { Destination, NftAction, NftOperation, NftRule } from 'course/kit';
import { isAddress, isUint } from '../kit/iptables/network.ts';
import { NftError } from './nft-error.ts';

/** Counts operations and DNAT targets. There's room for 10,000 Services with 20 endpoints each. */
const maxSize = 300_000;
const maxMod = 65_536;
const maxPort = 65_535;
/** The kernel allows 255 characters, and the renderer may add one. */
const namePattern = /^[A-Za-z][\w./-]{0,253}$/;

const ops = [
  'add chain',
  'flush chain',
  'delete chain',
  'add rule',
  'add map',
  'flush map',
  'add element',
  'delete element',
] as const;
const actionTypes = ['goto', 'vmap', 'dnat', 'reject', 'drop'] as const;
const protocols = ['tcp', 'udp', 'sctp'] as const;

/**
 * Copies untrusted data into a transaction that's safe to render, or throws an NftError. Each field
 * is read once and checked against an allow-list, and unknown fields are left behind.
 */
export function validateTransaction(value: unknown): NftOperation[] {
  if (!Array.isArray(value)) throw invalid(value, 'The transaction', 'an array of operations');
  let size = 0;
  return Array.from(value, (each, i) => {
    const operation = toOperation(each, `operations[${i}]`);
    size += 1 + countTargets(operation);
    if (size > maxSize)
      throw new NftError(`The transaction has more than ${maxSize} operations and DNAT targets.`);
    return operation;
  });
}

function countTargets(operation: NftOperation): number {
  if (operation.op !== 'add rule' || operation.rule.action.type !== 'dnat') return 0;
  return Object.keys(operation.rule.action.to).length;
}

function toOperation(value: unknown, path: string): NftOperation {
  const fields = toObject(value, path);
  const name = (field: string): string => toName(fields[field], `${path}.${field}`);
  const op = toOneOf(fields.op, `${path}.op`, ops);
  switch (op) {
    case 'add rule':
      return { op, chain: name('chain'), rule: toRule(fields.rule, `${path}.rule`) };
    case 'add element':
      return { op, map: name('map'), key: toKey(fields.key, `${path}.key`), goto: name('goto') };
    case 'delete element':
      return { op, map: name('map'), key: toKey(fields.key, `${path}.key`) };
    case 'add map':
    case 'flush map':
      return { op, map: name('map') };
    default:
      return { op, chain: name('chain') };
  }
}

function toRule(value: unknown, path: string): NftRule {
  const fields = toObject(value, path);
  const match = toMatch(fields.match ?? {}, `${path}.match`);
  const action = toAction(fields.action, `${path}.action`);
  if (action.type === 'dnat' && !match.protocol)
    throw new NftError(
      `${path} needs match.protocol, because nft can't rewrite a port without knowing the protocol.`,
    );
  return { match, action };
}

function toAction(value: unknown, path: string): NftAction {
  const fields = toObject(value, path);
  const type = toOneOf(fields.type, `${path}.type`, actionTypes);
  if (type === 'goto') return { type, chain: toName(fields.chain, `${path}.chain`) };
  if (type === 'vmap') return { type, map: toName(fields.map, `${path}.map`) };
  if (type !== 'dnat') return { type };
  return {
    type,
    mod: toInteger(fields.mod, `${path}.mod`, maxMod),
    to: toTargets(fields.to, `${path}.to`),
  };
}

function toTargets(value: unknown, path: string): Record<number, string> {
  // An array also satisfies the type Record<number, string>.
  const entries = Object.entries(Array.isArray(value) ? value : toObject(value, path));
  if (entries.length === 0)
    throw new NftError(`${path} must be a plain object or an array with at least one endpoint.`);
  return Object.fromEntries(
    entries.map(([key, endpoint]) => {
      if (!isUint(key, maxMod - 1))
        throw invalid(key, `Each key of ${path}`, `an integer from 0 to ${maxMod - 1}`);
      return [key, toEndpoint(endpoint, `${path}[${key}]`)];
    }),
  );
}

function toEndpoint(value: unknown, path: string): string {
  const [ip = '', port = '', extra] = typeof value === 'string' ? value.split(':', 3) : [];
  if (isAddress(ip) && isUint(port, maxPort) && port !== '0' && extra === undefined)
    return `${ip}:${port}`;
  throw invalid(value, path, 'an IPv4 address and a port, such as "10.244.0.5:8080"');
}

function toKey(value: unknown, path: string): Destination {
  const { ip, protocol, port } = toMatch(value, path);
  if (ip && protocol && port) return { ip, protocol, port };
  throw new NftError(`${path} must have an ip, a protocol and a port.`);
}

function toMatch(value: unknown, path: string): Partial<Destination> {
  const { ip, protocol, port } = toObject(value, path);
  return {
    ...(ip !== undefined && { ip: toAddress(ip, `${path}.ip`) }),
    ...(protocol !== undefined && { protocol: toOneOf(protocol, `${path}.protocol`, protocols) }),
    ...(port !== undefined && { port: toInteger(port, `${path}.port`, maxPort) }),
  };
}

function toAddress(value: unknown, path: string): string {
  if (typeof value === 'string' && isAddress(value)) return value;
  throw invalid(value, path, 'an IPv4 address');
}

function toName(value: unknown, path: string): string {
  if (typeof value === 'string' && namePattern.test(value)) return value;
  throw invalid(
    value,
    path,
    'a name that starts with a letter and has up to 254 letters, digits and "_./-"',
  );
}

function toInteger(value: unknown, path: string, max: number): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= max)
    return value;
  throw invalid(value, path, `an integer from 1 to ${max}`);
}

function toOneOf<T extends string>(value: unknown, path: string, allowed: readonly T[]): T {
  const found = allowed.find((each) => each === value);
  if (found) return found;
  throw invalid(value, path, `one of ${allowed.map((each) => `"${each}"`).join(', ')}`);
}

function toObject(value: unknown, path: string): Record<string, unknown> {
  if (typeof value === 'object' && value !== null && !Array.isArray(value))
    return value as Record<string, unknown>;
  throw invalid(value, path, 'an object');
}

function invalid(value: unknown, path: string, expected: string): NftError {
  return new NftError(`${path} must be ${expected}, but it's ${describe(value)}.`);
}

/** Messages reach a terminal, so this returns only a little printable ASCII. */
function describe(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.slice(0, 80)).replace(/[^ -~]/g, '?');
  if (value === null || ['undefined', 'number', 'boolean'].includes(typeof value))
    return String(value);
  if (Array.isArray(value)) return 'an array';
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}
