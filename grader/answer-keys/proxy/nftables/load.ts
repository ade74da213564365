import type { NftOperation } from 'course/kit';
import {
  applyTransaction,
  NftError,
  type NftTable,
  renderKey,
  validateTransaction,
} from '#nftables';
import { BrokenRule } from './broken-rule.ts';
import { report, type Section, transactionSection } from './report.ts';

export interface Loaded {
  readonly table: NftTable;
  readonly operations: readonly NftOperation[];
  readonly sections: readonly Section[];
}

/** Applies the transaction that `call` returns, and fails the test if it doesn't load. */
export function load(table: NftTable, input: readonly Section[], call: () => unknown): Loaded {
  report(input);
  const value = call();
  const operations = explain("Your result isn't valid.", () => validateTransaction(value));
  const sections = [...input, transactionSection(operations)];
  report(sections);
  return {
    operations,
    sections,
    table: explain(
      'The kernel rejects your transaction.',
      () => applyTransaction(table, operations),
      (error) =>
        locateKey(table, error) ||
        findLateDeletion(operations, error) ||
        tracePath(operations, error),
    ),
  };
}

/** Turns an NftError into a test failure. */
export function explain<T>(
  summary: string,
  run: () => T,
  addDetail?: (error: NftError) => string,
): T {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof NftError)) throw error;
    throw new BrokenRule(
      `${citeRule(error)}${summary} ${error.message}${addDetail?.(error) ?? ''}`,
    );
  }
}

/** Says which map held a key that the transaction tried to delete from another one. */
function locateKey({ maps }: NftTable, { message }: NftError): string {
  const [, map, key = ''] = /^"delete element (\S+) \{ (.+?) \}"/.exec(message) ?? [];
  const holder = [...maps].find(([, elements]) => elements.has(key))?.[0];
  return holder && !maps.get(map!)?.has(key)
    ? ` Before this update, the key was in the map \`${holder}\`.`
    : '';
}

/** Says so if the transaction does delete the element that's in the way, but too late. */
function findLateDeletion(operations: readonly NftOperation[], { message }: NftError): string {
  const [, map, key] = /^"add element (\S+) \{ (.+?) : .*still leads to/.exec(message) ?? [];
  const [added, deleted] = ['add element', 'delete element'].map((op) =>
    operations.findIndex(
      (each) => each.op === op && 'key' in each && each.map === map && renderKey(each.key) === key,
    ),
  );
  return added! >= 0 && deleted! > added!
    ? ` Your "delete element" for it comes too late: it's at index ${deleted}, and this one is at ${added}.`
    : '';
}

/** Spells out how the transaction's own additions lead to a chain that must be out of reach. */
function tracePath(operations: readonly NftOperation[], { message }: NftError): string {
  const [, action, end, start] =
    /^The (\w+) in (\S+) can be reached from (\S+)\. /.exec(message) ?? [];
  if (!start) return '';
  const links = operations.flatMap(toLink);
  const paths = new Map([[formatChain(start), formatChain(start)]]);
  for (const [node, path] of paths)
    for (const [from, to] of links)
      if (from === node && !paths.has(to)) paths.set(to, `${path} -> ${to}`);
  const path = paths.get(formatChain(end!));
  return path ? ` The path is ${path} -> ${action}.` : '';
}

function toLink(operation: NftOperation): [from: string, to: string][] {
  if (operation.op === 'add element')
    return [[formatMap(operation.map), formatChain(operation.goto)]];
  if (operation.op !== 'add rule') return [];
  const {
    chain,
    rule: { action },
  } = operation;
  if (action.type === 'vmap') return [[formatChain(chain), formatMap(action.map)]];
  return action.type === 'goto' ? [[formatChain(chain), formatChain(action.chain)]] : [];
}

function formatChain(name: string): string {
  return `chain \`${name}\``;
}

function formatMap(name: string): string {
  return `map \`${name}\``;
}

/** Names the rule behind a rejection, if only one rule can cause it. */
function citeRule({ message }: NftError): string {
  if (message.includes('can be reached from')) return 'Rule 7: ';
  return /^"(delete|flush) |still leads to/.test(message) ? 'Rule 9: ' : '';
}
