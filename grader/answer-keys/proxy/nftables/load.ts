import type { NftOperation } from 'course/kit';
import { applyTransaction, NftError, type NftTable, validateTransaction } from '#nftables';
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
      (error) => locateKey(table, error),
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

/** Names the rule behind a rejection, if only one rule can cause it. */
function citeRule({ message }: NftError): string {
  if (message.includes('can be reached from')) return 'Rule 7: ';
  return /^"(delete|flush) |still leads to/.test(message) ? 'Rule 9: ' : '';
}
