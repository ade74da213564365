import { type GradebookRow, hasNothing } from '../gradebook/gradebook.ts';
import { formatNameList } from '../pages/format-name-list.ts';

/** A class in a form for elsewhere. */
export interface Exported {
  readonly data: string | Uint8Array;
  /** What the teacher should hear of, a sentence each. */
  readonly remarks: readonly string[];
  /** False when work that was handed in has no grade in it, or a grade rests on a guess. */
  readonly complete: boolean;
}

/** An export with a remark for learners who get no grade in it, although they have handed in, or may have. */
export function exportedWithout(
  data: string | Uint8Array,
  ungraded: readonly GradebookRow[],
  remarks: readonly string[] = [],
): Exported {
  const idsOf = (rows: readonly GradebookRow[]) =>
    formatNameList(rows.map(({ learner }) => learner.id));
  const unmatched = ungraded.filter(({ cells }) => hasNothing(cells));
  const rest = ungraded.filter(({ cells }) => !hasNothing(cells));
  const left = [
    ...(rest.length > 0
      ? [
          `Left out because their work was submitted but not graded: ${idsOf(rest)}. Grade it (class grade), set their points manually (class override), or add --zeros to count it as 0.`,
        ]
      : []),
    ...(unmatched.length > 0
      ? [
          `Left out because no work was found for them: ${idsOf(unmatched)}. A submission that wasn't matched to the roster may be theirs; class grade lists those and explains what to do. If they submitted nothing, add --zeros to count it as 0.`,
        ]
      : []),
  ];
  return { data, remarks: [...remarks, ...left], complete: ungraded.length === 0 };
}
