import { getAwaitedStep, isFailure, splitFailure } from '../../../../../grader/index.ts';
import { indentLines, type Line, span, wrapLine } from '../../../../../text/index.ts';
import type { ResultRecord, TestResult } from '../../../ports.ts';
import { messages } from '../wording.ts';
import { failureLines, fullValueLines } from './failure-lines.ts';
import type { FoldState } from './fold-page.ts';
import {
  countRows,
  type Fold,
  firstFailure,
  foldMarker,
  groupFoldId,
  valuesFoldId,
} from './fold-page.ts';
import { type GroupNote, groupNotes, notesBesideFailure } from './group-notes.ts';
import type { VerdictSetting } from './verdict-setting.ts';

/** A line for each group; below it, once it is unfolded, its tests that did not pass. `room` says how many rows of this are seen. */
export function groupParts(
  record: ResultRecord,
  folds: FoldState,
  setting: VerdictSetting,
  room: number,
): Fold[] {
  if (record.tests.length === 0) return [];
  const parts: Fold[] = [];
  const first = firstFailure(record);
  // The screen scrolls to any other failure when it is unfolded.
  const roomFor = (test: TestResult) => (test === first ? room - countRows(parts) : setting.height);
  for (const note of first ? notesBesideFailure(record, setting) : groupNotes(record, setting)) {
    const tests = record.tests.filter((test) => test.group === note.group);
    const open = note.standing !== 'passed' && folds.expanded.includes(groupFoldId(note.group));
    parts.push(groupHead(note, open));
    if (!open) continue;
    for (const test of tests.filter(isFailure))
      parts.push(...foldsOf(test, folds, setting, roomFor(test)));
    parts.push(...quietParts(idleTexts(tests), setting));
  }
  return parts;
}

function groupHead(note: GroupNote, open: boolean): Fold {
  if (note.standing === 'passed') return { id: null, lines: [[span('  '), ...groupLine(note)]] };
  return { id: groupFoldId(note.group), lines: [[foldMarker(open), ...groupLine(note)]] };
}

const signs = {
  passed: span('✓ ', 'pass'),
  wrong: span('✗ ', 'fail'),
  waiting: span('○ ', 'muted'),
} as const;

function groupLine({ standing, title, text }: GroupNote): Line {
  const look = standing === 'waiting' ? 'muted' : 'strong';
  return [signs[standing], span(title, look), span(text, 'muted')];
}

/** Who waits for which step, and how many were not run. */
function idleTexts(tests: readonly TestResult[]): string[] {
  const idle = tests.filter((test) => test.status === 'not-run').length;
  return [...waitingTexts(tests), ...(idle > 0 ? [messages.notRun(idle)] : [])];
}

/** `2 tests wait for step 4: deleteRange`, one line a step. */
function waitingTexts(tests: readonly TestResult[]): string[] {
  const steps = tests.flatMap((test) => getAwaitedStep(test) ?? []);
  return [...new Set(steps)].map((step) =>
    messages.waiting(steps.filter((other) => other === step).length, step),
  );
}

function quietParts(texts: readonly string[], { width }: VerdictSetting): Fold[] {
  return texts.map((text) => ({
    id: null,
    lines: indentLines(wrapLine([span(text, 'muted')], width - 4), '    '),
  }));
}

/** A failure, and below it both values as a whole where they say more. */
function foldsOf(
  test: TestResult,
  folds: FoldState,
  setting: VerdictSetting,
  room: number,
): Fold[] {
  const open = folds.expanded.includes(test.id);
  const parts = splitFailure(test, setting.rules);
  const sign = span(test.status === 'timed-out' ? '◷ ' : '✗ ', 'fail');
  const name = wrapLine([span(parts.name)], setting.width - 6);
  const head = indentLines(name, [span('  '), foldMarker(open), sign]);
  if (!open) return [{ id: test.id, lines: head }];
  const lines = [...head, ...failureLines(test, parts, setting, room - head.length)];
  const values = fullValueLines(test, setting);
  if (values.length === 0) return [{ id: test.id, lines: [...lines, []] }];
  return [{ id: test.id, lines }, valuesPart(valuesFoldId(test.id), values, folds)];
}

function valuesPart(id: string, values: readonly Line[], { expanded }: FoldState): Fold {
  const open = expanded.includes(id);
  const head = [span('    '), foldMarker(open), span(messages.bothValues, 'muted')];
  return { id, lines: [head, ...(open ? values : []), []] };
}
