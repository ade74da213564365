import type { NameSearch } from '../../inputs/assignment/name-search.ts';
import { isBlankValue } from '../../inputs/assignment/roster-cells.ts';
import { isIdOrNameColumn } from '../../inputs/assignment/roster-header.ts';
import { mentions } from '../../inputs/assignment/vocabulary.ts';
import type { Field } from './read-fields.ts';

/**
 * Checks whether a field in a list says more than who the student is. One word under "Late", such
 * as "Unknown", is a platform's placeholder.
 */
export function mayBeRemark({ label, value }: Field, search: NameSearch): boolean {
  if (isBlankValue(value) || isIdOrNameColumn(label)) return false;
  return /\s/.test(value) || !(mentions(label, 'late') || search.inCell(value).length > 0);
}
