import type { Destination, NftAction, NftOperation, NftRule } from 'course/kit';
import { filterChain, natChain } from './table.ts';
import { validateTransaction } from './validate.ts';

const table = 'ip course-proxy';

/** Returns input for `nft -f` that creates `emptyTable`, replacing the table if it exists. */
export function renderBaseTable(): string {
  const baseChain = (type: string, hook: string, priority: number, rule: string): string[] => [
    `add chain ${table} ${type}-${hook} { type ${type} hook ${hook} priority ${priority}; }`,
    `add rule ${table} ${type}-${hook} ${rule}`,
  ];
  return joinLines([
    // Deleting a missing table is an error, so add it first.
    ...['add', 'delete', 'add'].map((verb) => `${verb} table ${table}`),
    ...[natChain, filterChain].map((chain) => `add chain ${table} ${chain}`),
    ...['prerouting', 'output'].flatMap((hook) => baseChain('nat', hook, -100, `jump ${natChain}`)),
    // Older kernels allow `reject` only in these three hooks.
    ...['input', 'forward', 'output'].flatMap((hook) =>
      baseChain('filter', hook, 0, `ct state new jump ${filterChain}`),
    ),
  ]);
}

/** Returns input for `nft -f`. It validates the operations, so that no caller can forget to. */
export function renderTransaction(operations: readonly NftOperation[]): string {
  return joinLines(
    validateTransaction(operations).map(
      (each) => `${each.op} ${table} ${renderOperand(escapeNames(each))}`,
    ),
  );
}

/** Renders an operation for people to read, with its names unescaped and without the table's. */
export function renderOperation(operation: NftOperation): string {
  return `${operation.op} ${renderOperand(operation)}`;
}

/** Renders a rule without its chain. */
export function renderRule({ match: { ip, protocol, port } = {}, action }: NftRule): string {
  return [
    ip && `ip daddr ${ip}`,
    protocol && `meta l4proto ${protocol}`,
    port && `th dport ${port}`,
    renderAction(action),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Renders a verdict map's key, such as `10.96.0.10 . udp . 53`. */
export function renderKey({ ip, protocol, port }: Destination): string {
  return `${ip} . ${protocol} . ${port}`;
}

function renderOperand(operation: NftOperation): string {
  const name = 'chain' in operation ? operation.chain : operation.map;
  switch (operation.op) {
    case 'add rule':
      return `${name} ${renderRule(operation.rule)}`;
    case 'add map':
      return `${name} { type ipv4_addr . inet_proto . inet_service : verdict; }`;
    case 'add element':
      return `${name} { ${renderKey(operation.key)} : goto ${operation.goto} }`;
    case 'delete element':
      return `${name} { ${renderKey(operation.key)} }`;
    default:
      return name;
  }
}

function renderAction(action: NftAction): string {
  switch (action.type) {
    case 'goto':
      return `goto ${action.chain}`;
    case 'vmap':
      return `ip daddr . meta l4proto . th dport vmap @${action.map}`;
    case 'dnat': {
      const targets = Object.entries(action.to).map(
        ([n, to]) => `${n} : ${to.replace(':', ' . ')}`,
      );
      return `dnat ip addr . port to numgen random mod ${action.mod} map { ${targets.join(', ')} }`;
    }
    default:
      return action.type;
  }
}

function escapeNames<T extends NftOperation | NftAction>(value: T): T {
  const fields: NftOperation | NftAction = value;
  return {
    ...value,
    ...('chain' in fields && { chain: escapeName(fields.chain) }),
    ...('map' in fields && { map: escapeName(fields.map) }),
    ...('goto' in fields && { goto: escapeName(fields.goto) }),
    ...('rule' in fields && { rule: { ...fields.rule, action: escapeNames(fields.rule.action) } }),
  };
}

/**
 * nft can't quote names, and its keywords vary by version. A name that could be a keyword or a base
 * chain gets an underscore, as does one that already ends in one, so that names stay distinct.
 */
function escapeName(name: string): string {
  const isSafe = /^(services$|service-|no-endpoint|reject-)|\//.test(name) && !name.endsWith('_');
  return isSafe ? name : `${name}_`;
}

function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}
