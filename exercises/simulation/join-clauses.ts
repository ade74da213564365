import { t } from '../../text/messages.ts';

/** Joins the nonempty remarks with commas. Some languages use a different comma for lists of nouns. */
export function joinClauses(clauses: readonly (string | false | undefined)[]): string {
  return clauses.filter(Boolean).join(t('clauses::, '));
}

/** Joins statements as `a, b and c`. Some languages have an "and" that only joins nouns. */
export function joinClausesWithAnd(clauses: readonly string[]): string {
  const last = clauses.at(-1) ?? '';
  if (clauses.length < 2) return last;
  return t('clauses::{others} and {last}', { others: joinClauses(clauses.slice(0, -1)), last });
}
