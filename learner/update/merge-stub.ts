import { isSameIgnoringComments } from '../../text/index.ts';
import { applyChanges, type Change, changesOf, linesOf } from './line-changes.ts';
import { type Merge, mergeThreeWay } from './three-way-merge.ts';

/**
 * Merges a new stub into the learner's file. Only changes to the stub's code can conflict. A reworded comment is
 * applied where the learner left it alone, and skipped everywhere else.
 */
export function mergeStub(base: string, mine: string, theirs: string): Merge {
  const newCode = withoutCommentChanges(base, theirs);
  const merge = mergeThreeWay(base, mine, newCode);
  if (merge.kind === 'conflict') return merge;
  return { kind: 'merged', text: applyCommentChanges(newCode, merge.text, theirs) };
}

/** Returns `theirs`, but with the comments of `base` wherever nothing else changed. */
function withoutCommentChanges(base: string, theirs: string): string {
  if (isSameIgnoringComments(base, theirs)) return base;
  const lines = linesOf(base);
  const apply = (changes: readonly Change[]) => applyChanges(lines, changes).join('\n');
  const changesCode = (change: Change) => !isSameIgnoringComments(base, apply([change]));
  const text = apply(changesOf(lines, linesOf(theirs)).filter(changesCode));
  return isSameIgnoringComments(text, theirs) ? text : theirs;
}

function applyCommentChanges(base: string, mine: string, theirs: string): string {
  const lines = linesOf(base);
  const edits = changesOf(lines, linesOf(mine));
  const comments = changesOf(lines, linesOf(theirs)).filter((change) =>
    edits.every((edit) => edit.end <= change.start || change.end <= edit.start),
  );
  const changes = [...edits, ...comments].sort((a, b) => a.start - b.start || a.end - b.end);
  const text = applyChanges(lines, changes).join(mine.includes('\r\n') ? '\r\n' : '\n');
  // Skipping half of a reworded block comment could leave it open, or close it early.
  return isSameIgnoringComments(text, mine) ? text : mine;
}
