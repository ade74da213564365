import { hashBytes } from '../uploads/unpacking/hash-tree.ts';
import { toAdjustmentRow } from './adjustment-rows.ts';
import type { Adjustment } from './adjustments.ts';

/** Hashes a row without its student's id and its attempt number, which can differ between copies. */
export function hashRow(row: Adjustment): string {
  const varying = { learner: null, ...(isChoice(row) && { value: row.value !== null }) };
  // Each copy fills these in for an older release's rows by itself.
  const migrated = { worth: undefined, upload_id: undefined, replaces: undefined };
  const marked = row.table === 'overrides' && { upload: undefined, seen: undefined };
  const content = { ...toAdjustmentRow(row), table: row.table, ...varying, ...migrated, ...marked };
  return hashBytes(JSON.stringify(content, Object.keys(content).sort()));
}

/** A row that chooses the attempt that counts, or takes the choice back. */
export type ChoiceRow = Adjustment<'decisions'> & { readonly about: 'attempt' };

export function isChoice(row: Adjustment): row is ChoiceRow {
  return row.table === 'decisions' && row.about === 'attempt';
}
