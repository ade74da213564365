import { isFailure, typeErrorLines } from '../../../../../grader/index.ts';
import { firstFailure } from '../../../../../presenter/index.ts';
import type { Line } from '../../../../../text/index.ts';
import { t } from '../../../../../text/messages.ts';
import type { ResultRecord } from '../../../ports.ts';
import { type FoldState, isSelected, typeErrorsId } from './fold-page.ts';

/**
 * Renders the type errors for the selected failure, or else the first one. They go at the bottom of
 * the pane, because they arrive after the verdict.
 */
export function typeErrorNote(record: ResultRecord, folds: FoldState, width: number): Line[] {
  const test =
    record.tests.find((each) => isFailure(each) && isSelected(each, folds)) ?? firstFailure(record);
  if (!test || folds.expanded.includes(typeErrorsId)) return [];
  return typeErrorLines(record, test, width, t('Press G, then Enter, to see all.'));
}
