import { addsTopic, isPartOfTitle, isSameTitle } from './assignment-title.ts';

/** Gradescope's gradebook has these columns for each assignment, after the one with its scores. */
const detailSuffix = / - (?:Max Points|Submission Time|Lateness \(H:M:S\))$/;
const totalColumn = 'Total Lateness (H:M:S)';

/**
 * Lists the columns of a Gradescope gradebook that are about other assignments. Unless one is named
 * like `title`, any of them could be this one.
 */
export function listOtherAssignmentColumns(header: readonly string[], title: string): string[] {
  const getName = (column: string): string => column.replace(detailSuffix, '');
  const names = header.filter((column) => detailSuffix.test(column)).map(getName);
  const own = names.filter(
    (name) => isSameTitle(name, title) || isPartOfTitle(name, title) || addsTopic(name, title),
  );
  const others = names.filter(
    (name) => own.length > 0 && !own.some((one) => beginsWith(name, one)),
  );
  return header.filter(
    (column) => others.includes(getName(column)) || (column === totalColumn && names.length > 0),
  );
}

/** `Week 1 (late)` may be for the same work as `Week 1`, but `Week 10` isn't. */
function beginsWith(name: string, own: string): boolean {
  return name.startsWith(own) && !/^\d/.test(name.slice(own.length));
}
