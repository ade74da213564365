import { findLikelyTypeError, formatTypeError } from '../../../../../grader/index.ts';
import { firstFailure } from '../../../../../presenter/index.ts';
import { type Line, line, wrapLine } from '../../../../../text/index.ts';
import type { ResultRecord } from '../../../ports.ts';
import { messages } from '../wording.ts';
import type { FoldState } from './fold-page.ts';
import { isSelected, typeErrorsId } from './fold-page.ts';
import { truncateRows } from './label-lines.ts';

/** The note covers the verdict's last rows, so that nothing moves when it arrives later. */
const typeErrorNoteRows = 2;

/**
 * Renders the type error that most likely caused the selected failure, or else the first failure.
 */
export function typeErrorNote(record: ResultRecord, folds: FoldState, width: number): Line[] {
  const test = record.tests.find((each) => isSelected(each, folds)) ?? firstFailure(record);
  const error = test && findLikelyTypeError(test, record.typeErrors);
  if (!error || folds.expanded.includes(typeErrorsId)) return [];
  const text = messages.typeError(formatTypeError(error), record.typeErrors!.length - 1);
  return truncateRows(wrapLine(line(text, 'muted'), width), typeErrorNoteRows, width);
}
