import { findLikelyTypeError, formatTypeError } from '../../../../../grader/index.ts';
import { type Line, line, wrapLine } from '../../../../../text/index.ts';
import type { ResultRecord } from '../../../ports.ts';
import { messages } from '../wording.ts';
import type { FoldState } from './fold-page.ts';
import { firstFailure, isSelected, typeErrorsId } from './fold-page.ts';
import { cutRows } from './label-lines.ts';

/** Rows at the lower edge of the verdict that a failure leaves free: type errors come later, and nothing moves then. */
export const typeNoteRows = 2;

/** The type error that is most likely the cause of the selected failure, or else of the first one. */
export function typeNote(record: ResultRecord, folds: FoldState, width: number): Line[] {
  const test = record.tests.find((each) => isSelected(each, folds)) ?? firstFailure(record);
  const error = test && findLikelyTypeError(test, record.typeErrors);
  if (!error || folds.expanded.includes(typeErrorsId)) return [];
  const text = messages.typeError(formatTypeError(error), record.typeErrors!.length - 1);
  return cutRows(wrapLine(line(text, 'muted'), width), typeNoteRows, width);
}
