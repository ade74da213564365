import {
  type Step,
  translateAwaitedStep,
  translateStepTitle,
  withIssuesUrl,
} from '../../../../grader/index.ts';
import {
  classifyVerdict,
  type ResetTarget,
  type VerdictKind,
} from '../../../../presenter/index.ts';
import { widthOf } from '../../../../text/index.ts';
import { joinItems, msg, plural, t } from '../../../../text/messages.ts';
import type { ResultRecord } from '../../ports.ts';

/** User-facing text for the exercise screen. Pass the constants to `t`. */
export const messages = {
  howToStart: (file: string, editor: string | null) =>
    editor
      ? t(
          'Press e to open {file} in {editor}. Every save runs the tests, and the verdict appears here.',
          { file, editor },
        )
      : t('Open {file} in your editor. Every save runs the tests, and the verdict appears here.', {
          file,
        }),
  passedSteps: (last: number) => {
    if (last === 1) return t('Step 1 passes');
    return last === 2 ? t('Steps 1 and 2 pass') : t('Steps 1 to {last} pass', { last });
  },
  passedGroups: (count: number) => plural('{count} group passes', '{count} groups pass', count),
  groupOfStep: (group: string, { number }: Step, total: number) =>
    t('Step {number} of {total}: {title}', { number, total, title: translateStepTitle(group) }),
  attempt: (number: number) => t('attempt {number}', { number }),
  rulesOfBrief: (rules: string) => t('{rules} in the brief (Tab)', { rules }),
  helpSources: (hasLesson: boolean, hasHint: boolean) =>
    joinItems([
      t('the brief (Tab)'),
      ...(hasLesson ? [t('the lesson (L)')] : []),
      ...(hasHint ? [t('a hint (h)')] : []),
      t('the trace (t)'),
    ]),
  /** Alternatives, from longest to shortest. */
  howToEdit: (file: string, editor: string | null) =>
    editor
      ? [
          t('Press e to open {file} in {editor}, or use any editor. Save to run the tests.', {
            file,
            editor,
          }),
          t('Press e to open {file} in {editor}. Save to run the tests.', { file, editor }),
          t('Press e to open {file} in {editor}. Save to test.', { file, editor }),
          t('Press e to edit in {editor}. Save to run the tests.', { editor }),
        ]
      : [
          t('Open {file} in your editor. Save to run the tests.', { file }),
          t('Save your file to run the tests.'),
        ],
  howToEditInPane: (editor: string) =>
    t('Press e to open {editor}, or E to keep the verdict in view. Save to test.', { editor }),
  logContinues: msg('… scroll down for the full log'),
  failuresBelow: (count: number) =>
    plural(', {count} more failure', ', {count} more failures', count),
  typeErrors: (count: number) => plural('{count} type error', '{count} type errors', count),
  printed: (count: number) =>
    plural(
      'your code printed output in {count} test',
      'your code printed output in {count} tests',
      count,
    ),
  seed: (seed: number) => t('{seed}; reproduce with npx course grade --seed {seed}', { seed }),
  moreCalls: (count: number) =>
    plural(
      '… {count} more call; press t to see all',
      '… {count} more calls; press t to see all',
      count,
    ),
  earlierItems: (count: number) =>
    plural('… {count} earlier item,', '… {count} earlier items,', count),
  earlierCalls: (count: number) =>
    plural(
      '… {count} earlier call; press t to see all',
      '… {count} earlier calls; press t to see all',
      count,
    ),
  gradedInBackground: (points: string, key: string) =>
    t('Graded: {points}. Press {key} to see the verdict.', { points, key }),
  doesNotParse: (line: number) =>
    t('Syntax error on line {line}, so the verdict is older. Press r for details.', { line }),
  noLongerFails: msg('That test no longer fails.'),
  replayOf: (test: string) => t('Replay of “{test}”', { test }),
  waiting: (count: number, step: string) =>
    plural('{count} test waiting for {step}', '{count} tests waiting for {step}', count, {
      step: translateAwaitedStep(step),
    }),
  nextStep: (step: string) => t('Next: {step}. Press e to edit.', { step }),
  implementNext: (step: string) =>
    t('Next, implement {step}. Press e to edit.', { step: translateAwaitedStep(step) }),
  stepsPass: (count: number, total: number) =>
    t(', {count} of {total} steps pass', { count, total }),
  notRun: (count: number) => plural('{count} test not run', '{count} tests not run', count),
  confirmReset: msg('Reset to the stub? Your file is backed up; u restores it.'),
  reviewing: msg('Checking what this would change …'),
  beforeReset: (target: ResetTarget) => {
    if (target === 'stub') return t('Before you reset to the stub');
    if (target === 'undo') return t('Before you undo the last reset');
    return t('Before you restore {id}', { id: target.version });
  },
  confirmWarnings: msg('Continue anyway? Your current files are saved first.'),
  savedFirst: msg('Restoring a version saves your current files first.'),
  noVersions: msg(
    'This exercise has no saved versions yet. A version is saved whenever your changes are graded, and before every reset.',
  ),
  isCurrentVersion: msg('Your files already match this version.'),
  advice: (text: string) => t('Tip (no points lost): {text}', { text }),
  guideUrlHint: (id: string) =>
    t("If a link doesn't open, run npx course guide {id} to print its URL.", { id }),
  next: (title: string) => t('Next: {title} (press ])', { title }),
} as const;

/** Says which files a reset changed and how to get them back, in as much detail as fits `width`. */
export function describeReset(
  target: ResetTarget,
  paths: readonly string[],
  width: number,
): string {
  if (paths.length === 0) return t('Nothing was changed: your files already match.');
  const texts = [
    joinItems(paths),
    joinItems(paths.map((path) => path.split('/').at(-1)!)),
    plural('{count} file', '{count} files', paths.length),
  ].map((files) =>
    target === 'undo'
      ? t('Restored {files}. Press v for the replaced code.', { files })
      : t('Replaced {files}. Press u to undo.', { files }),
  );
  return texts.find((text) => widthOf(text) <= width) ?? texts.at(-1)!;
}

const headlines: Readonly<Record<VerdictKind, string>> = {
  passed: msg('Passed'),
  partial: msg('Passing so far'),
  starting: msg('Just getting started'),
  failed: msg('Not passing yet'),
  'cannot-run': msg("Your code can't run yet"),
  'timed-out': msg('Timed out'),
  error: msg("Couldn't be graded: internal error"),
  'not-gradable': msg("Couldn't be graded"),
};

/** Summarizes a verdict in a few words. */
export function verdictHeadline(record: ResultRecord): string {
  return t(headlines[classifyVerdict(record)]);
}

/** Explains a problem that stopped the whole grading, and what to do about it. */
export function problemAdvice(kind: string): string {
  switch (kind) {
    case 'syntax':
      return t('Your file has a syntax error, so no tests ran.');
    case 'missing':
      return t('No tests ran. Press v to restore a saved version of your code, or R for the stub.');
    case 'load':
      return t('Your file failed to load, so no tests ran.');
    case 'timed-out':
      return t('Your file timed out while loading, so no tests ran.');
    case 'engine':
      return withIssuesUrl(
        t(
          'This is a bug in the course, not in your code. Your points are unchanged. Please report it.',
        ),
      );
    default:
      return t('No tests ran.');
  }
}
