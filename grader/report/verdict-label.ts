import { t } from '../../text/messages.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { isInProgress } from './graded-exercise.ts';
import { wording } from './wording.ts';

/** Returns a symbol for the verdict that works without color. */
export function getVerdictSymbol(record: ResultRecord): string {
  if (isInProgress(record)) return wording.symbols.waiting;
  return record.status === 'passed' ? wording.symbols.passed : wording.symbols.wrong;
}

/** Returns a short label for the verdict. */
export function getVerdictLabel(record: ResultRecord): string {
  return t(isInProgress(record) ? wording.inProgress : wording.status[record.status]);
}
