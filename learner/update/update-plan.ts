import type { LineRange } from '../../exercises/stub-updates/index.ts';
import { mergeStub } from '../../exercises/stub-updates/index.ts';
import { isSameCode } from '../../text/index.ts';

/**
 * The three versions of an exercise's file: the stub it came from, the file itself and the course's
 * current stub.
 */
export interface StubTexts {
  readonly oldStub: string;
  /** Null if the file doesn't exist. */
  readonly learnerText: string | null;
  readonly newStub: string;
}

/** The action that an update takes for one exercise. */
export type UpdateStep =
  /** The current stub has nothing to add to the file. */
  | { readonly kind: 'current' }
  /** The exercise is new, so its stub is installed. */
  | { readonly kind: 'new' }
  /** The learner's file equals the old or the new stub, so it becomes the new stub. */
  | { readonly kind: 'updated' }
  /** The learner's edits were merged with the stub's changes. */
  | { readonly kind: 'merged'; readonly text: string }
  /**
   * The changes conflict, so the file is left as is. `lines` locates the conflicts in the learner's
   * file.
   */
  | { readonly kind: 'left'; readonly lines: readonly LineRange[] }
  /**
   * The learner deleted the file, so it isn't restored. `course reset` creates it from the new
   * stub.
   */
  | { readonly kind: 'deleted' };

/** Decides how to update one exercise. */
export function chooseUpdateStep({ oldStub, learnerText, newStub }: StubTexts): UpdateStep {
  // Ignore formatting, because a formatter run on the whole workspace also rewrites the saved
  // stubs.
  if (isSameCode(oldStub, newStub)) return { kind: 'current' };
  if (learnerText === null) return { kind: 'deleted' };
  if (isSameCode(learnerText, oldStub) || isSameCode(learnerText, newStub))
    return { kind: 'updated' };
  const merge = mergeStub(oldStub, learnerText, newStub);
  if (merge.kind === 'conflict') return { kind: 'left', lines: merge.lines };
  return isSameCode(merge.text, learnerText) ? { kind: 'current' } : merge;
}
