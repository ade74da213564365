import {
  getAwaitedStep,
  listFailures,
  splitFailure,
  trapLines,
} from '../../../../../grader/index.ts';
import { firstFailure } from '../../../../../presenter/index.ts';
import { indentLines, type Line, span, wrapLine } from '../../../../../text/index.ts';
import { t } from '../../../../../text/messages.ts';
import type { ResultRecord, TestResult } from '../../../ports.ts';
import { messages } from '../wording.ts';
import { failureLines, fullValueLines } from './failure-lines.ts';
import type { FoldState } from './fold-page.ts';
import { countRows, type Fold, foldMarker, groupFoldId, valuesFoldId } from './fold-page.ts';
import { compactGroupSummaries, type GroupSummary, groupSummaries } from './group-summaries.ts';
import type { VerdictOptions } from './verdict-options.ts';

/**
 * Builds the collapsible list of test groups in an exercise's results: an entry (`Fold`) for each
 * group, followed by its non-passing tests if it's expanded. `visibleRows` is how much of the list
 * fits without scrolling, and the first failure shrinks to fit in it.
 */
export function groupEntries(
  record: ResultRecord,
  folds: FoldState,
  options: VerdictOptions,
  visibleRows: number,
): Fold[] {
  if (record.tests.length === 0) return [];
  const entries: Fold[] = [];
  const first = firstFailure(record);
  // Any other failure can use the full height, because the pane scrolls to it when it's expanded.
  const rowsFor = (test: TestResult) =>
    test === first ? visibleRows - countRows(entries) : options.height;
  for (const summary of first
    ? compactGroupSummaries(record, options)
    : groupSummaries(record, options)) {
    const tests = record.tests.filter((test) => test.group === summary.group);
    const isExpanded =
      summary.status !== 'passed' && folds.expanded.includes(groupFoldId(summary.group));
    entries.push(groupHeader(summary, isExpanded));
    if (!isExpanded) continue;
    for (const test of listFailures(tests))
      entries.push(...failureEntries(test, record, folds, options, rowsFor(test)));
    entries.push(...mutedEntries(pendingTexts(tests), options));
  }
  return entries;
}

function groupHeader(summary: GroupSummary, isExpanded: boolean): Fold {
  if (summary.status === 'passed')
    return { id: null, lines: [[span('  '), ...groupLine(summary)]] };
  return {
    id: groupFoldId(summary.group),
    lines: [[foldMarker(isExpanded), ...groupLine(summary)]],
  };
}

const statusMarkers = {
  passed: span('✓ ', 'pass'),
  wrong: span('✗ ', 'fail'),
  waiting: span('○ ', 'muted'),
} as const;

function groupLine({ status, title, text }: GroupSummary): Line {
  const style = status === 'waiting' ? 'muted' : 'strong';
  return [statusMarkers[status], span(title, style), span(text, 'muted')];
}

/**
 * Describes the tests that weren't run, or that are waiting for a step that the learner hasn't
 * implemented yet.
 */
function pendingTexts(tests: readonly TestResult[]): string[] {
  const notRunCount = tests.filter((test) => test.status === 'not-run').length;
  return [...waitingTexts(tests), ...(notRunCount > 0 ? [messages.notRun(notRunCount)] : [])];
}

/** Returns one line per step, such as `2 tests waiting for step 4: deleteRange`. */
function waitingTexts(tests: readonly TestResult[]): string[] {
  const steps = tests.flatMap((test) => getAwaitedStep(test) ?? []);
  return [...new Set(steps)].map((step) =>
    messages.waiting(steps.filter((other) => other === step).length, step),
  );
}

function mutedEntries(texts: readonly string[], { width }: VerdictOptions): Fold[] {
  return texts.map((text) => ({
    id: null,
    lines: indentLines(wrapLine([span(text, 'muted')], width - 4), '    '),
  }));
}

/** Returns a failure's entry, plus one for its full values if they add anything. */
function failureEntries(
  test: TestResult,
  { tests }: ResultRecord,
  folds: FoldState,
  options: VerdictOptions,
  visibleRows: number,
): Fold[] {
  const isExpanded = folds.expanded.includes(test.id);
  const sections = splitFailure(test, options.rules, tests);
  const marker = span(test.status === 'timed-out' ? '◷ ' : '✗ ', 'fail');
  const name = wrapLine([span(sections.name)], options.width - 6);
  const head = indentLines(name, [span('  '), foldMarker(isExpanded), marker]);
  if (!isExpanded) return [{ id: test.id, lines: head }];
  head.push(...indentLines(trapLines(test.trap, options.width - 4, options.primerOffer), '    '));
  const lines = [...head, ...failureLines(test, sections, options, visibleRows - head.length)];
  const values = fullValueLines(test, options);
  if (values.length === 0) return [{ id: test.id, lines: [...lines, []] }];
  return [{ id: test.id, lines }, fullValuesEntry(valuesFoldId(test.id), values, folds)];
}

function fullValuesEntry(id: string, values: readonly Line[], { expanded }: FoldState): Fold {
  const isExpanded = expanded.includes(id);
  const head = [span('    '), foldMarker(isExpanded), span(t('both values in full'), 'muted')];
  return { id, lines: [head, ...(isExpanded ? values : []), []] };
}
