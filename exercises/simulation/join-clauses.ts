import { t } from '../../text/messages.ts';

/** Joins the nonempty remarks with commas. Some languages use a different comma for lists of nouns. */
export function joinClauses(clauses: readonly (string | false | undefined)[]): string {
  return clauses.filter(Boolean).join(t('clauses::, '));
}
