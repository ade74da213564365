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
    table: explain('The kernel rejects your transaction.', () =>
      applyTransaction(table, operations),
    ),
  };
}

/** Turns an NftError into a test failure. */
export function explain<T>(summary: string, run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof NftError)) throw error;
    throw new BrokenRule(`${citeRule(error)}${summary} ${error.message}`);
  }
}

/** Names the rule behind a rejection, if only one rule can cause it. */
function citeRule({ message }: NftError): string {
  if (message.includes('can be reached from')) return 'Rule 7: ';
  return /^"(delete|flush) |still leads to/.test(message) ? 'Rule 9: ' : '';
}
