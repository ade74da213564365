import { type GradebookRow, hasNoWork } from '../../points/gradebook/gradebook.ts';

/** An exported file, with messages for the teacher. */
export interface ExportResult {
  readonly data: string | Uint8Array;
  /** Messages for the teacher, one sentence each. */
  readonly remarks: readonly string[];
  /** False if a grade is missing, outdated, unacceptable to the platform, or awaits an answer. */
  readonly complete: boolean;
}

/**
 * Creates an export result, adding remarks about the `ungraded` students who were left out although
 * they submitted work, or may have. A remark that doesn't apply can be passed as `false`.
 */
export function createExportResult(
  data: string | Uint8Array,
  ungraded: readonly GradebookRow[] = [],
  remarks: readonly (string | false)[] = [],
): ExportResult {
  const formatIds = (rows: readonly GradebookRow[]) =>
    rows.map(({ learner }) => learner.id).join(', ');
  const unmatched = ungraded.filter(({ cells }) => hasNoWork(cells));
  const rest = ungraded.filter(({ cells }) => !hasNoWork(cells));
  const allRemarks = [
    ...remarks,
    rest.length > 0 &&
      `Left out because their work was submitted but not graded: ${formatIds(rest)}. Grade it (class grade), set their points manually (class override), or add --zeros to count it as 0.`,
    unmatched.length > 0 &&
      `Left out because no work was found for them: ${formatIds(unmatched)}. A submission that wasn't matched to the roster may be theirs; class grade lists those and explains what to do. If they submitted nothing, add --zeros to count it as 0.`,
  ].filter((remark) => remark !== false);
  return { data, remarks: allRemarks, complete: ungraded.length === 0 };
}
