import { isSameCode } from '../../text/index.ts';
import { findBrokenName } from './find-broken-name.ts';
import { applyChanges, computeLineChanges, type LineChange, splitLines } from './line-changes.ts';
import { type MergeResult, mergeThreeWay } from './three-way-merge.ts';

const codeOnly = { ignoreComments: true };

/**
 * Merges a new stub into the learner's file. Only changes to the stub's code can conflict. A reworded comment is
 * applied where the learner left it alone, and skipped everywhere else.
 */
export function mergeStub(base: string, ours: string, theirs: string): MergeResult {
  const newCode = withoutCommentChanges(base, theirs);
  const merge = mergeThreeWay(base, ours, newCode);
  if (merge.kind === 'conflict') return merge;
  const broken = findBrokenName(ours, merge.text);
  if (broken) {
    const line = splitLines(ours).findIndex((each) => each.split(/\W/).includes(broken)) + 1;
    return { kind: 'conflict', lines: [{ first: line, last: line }] };
  }
  return { kind: 'merged', text: applyCommentChanges(newCode, merge.text, theirs) };
}

/** Returns `theirs`, but with the comments of `base` wherever nothing else changed. */
function withoutCommentChanges(base: string, theirs: string): string {
  if (isSameCode(base, theirs, codeOnly)) return base;
  const lines = splitLines(base);
  const apply = (changes: readonly LineChange[]) => applyChanges(lines, changes).join('\n');
  const changesCode = (change: LineChange) => !isSameCode(base, apply([change]), codeOnly);
  const text = apply(computeLineChanges(lines, splitLines(theirs)).filter(changesCode));
  return isSameCode(text, theirs, codeOnly) ? text : theirs;
}

function applyCommentChanges(base: string, ours: string, theirs: string): string {
  const lines = splitLines(base);
  const edits = computeLineChanges(lines, splitLines(ours));
  const comments = computeLineChanges(lines, splitLines(theirs)).filter((change) =>
    edits.every((edit) => edit.end <= change.start || change.end <= edit.start),
  );
  const changes = [...edits, ...comments].sort((a, b) => a.start - b.start || a.end - b.end);
  const text = applyChanges(lines, changes).join(ours.includes('\r\n') ? '\r\n' : '\n');
  // Skipping half of a reworded block comment could leave it open, or close it early.
  return isSameCode(text, ours, codeOnly) ? text : ours;
}
