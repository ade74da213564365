import { ClassInputError } from '../../../inputs/common/class-input-error.ts';
import { formatNameList } from '../../../inputs/common/format-name-list.ts';
import {
  type CellAnnotation,
  calculateAdvice,
  type Sheet,
} from '../../../inputs/tables/workbook.ts';

/** Lists the formula cells that have no cached result. */
export function listUncalculated({
  annotations = [],
}: Pick<Sheet, 'annotations'>): CellAnnotation[] {
  return annotations.filter(({ kind }) => kind === 'uncalculated');
}

/**
 * Runs `search`. If it fails, extends the error with the uncalculated formulas that may be hiding
 * what it was looking for.
 */
export function explainUncalculated<T>(cells: readonly CellAnnotation[], search: () => T): T {
  try {
    return search();
  } catch (error) {
    if (!(error instanceof ClassInputError) || cells.length === 0) throw error;
    const addresses = formatNameList(cells.map(({ address }) => address));
    const explained = new ClassInputError(
      `${error.message}\nThese cells look empty because the file has no saved results for their formulas: ${addresses}.`,
      `${calculateAdvice}\nIf that doesn't help: ${error.fix}`,
    );
    throw Object.assign(explained, { cause: error });
  }
}
