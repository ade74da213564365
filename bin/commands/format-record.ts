import type { Exercise } from '../../exercises/index.ts';
import { readTextFile } from '../../exercises/index.ts';
import {
  fitRows,
  formatStepReport,
  formatTextReport,
  getExerciseSteps,
  parseRules,
  type ResultRecord,
  type Rule,
  redactForClass,
  translateRules,
  translateStepTitle,
} from '../../grader/index.ts';
import { getPassedSteps, type Progress } from '../../learner/index.ts';
import { t } from '../../text/messages.ts';
import { chooseLanguage } from '../choose-language.ts';
import { getPaint } from '../terminal.ts';
import type { GradeCommandOptions } from './grade-options.ts';

/** Applies `--view`: returns the full record, or one redacted to what's visible in a class. */
export function applyView(
  record: ResultRecord,
  exercise: Exercise,
  { view }: Pick<GradeCommandOptions, 'view'>,
): ResultRecord {
  return view === 'class' ? redactForClass(record, (group) => exercise.shown[group]) : record;
}

/**
 * Briefly describes a test that has failed or timed out while the other tests are still running.
 */
export function formatEarlyFailure(
  early: ResultRecord,
  exercise: Exercise,
  options: Pick<GradeCommandOptions, 'view'>,
): string {
  const { tests } = applyView(early, exercise, options);
  const { group, name, status, message, at, code } =
    tests.find((test) => test.status === 'timed-out') ??
    tests.findLast((test) => test.status === 'failed')!;
  const test = `${translateStepTitle(group)}: ${name}`;
  const lines = [
    status === 'failed'
      ? t('The test "{test}" failed. {message}', { test, message }).trim()
      : t('The test "{test}" timed out. Check for an infinite loop.', { test }),
    ...(at ? [`  ${t('Your code was at {file}:{line}', { file: at.file, line: at.line })}`] : []),
    ...(code ? [`    ${code.split('\n')[0]!.trim()}`] : []),
    t('The other tests are still running.'),
  ];
  return `${fitRows(lines.join('\n'))}\n`;
}

/**
 * Formats a record for reading: by step in the practice view, and by group in the class view or if
 * no test ran. `summary` is the result of `formatSummary`.
 */
export function formatRecord(
  record: ResultRecord,
  exercise: Exercise,
  options: Pick<GradeCommandOptions, 'view' | 'unfold' | 'watch'>,
  progress: Progress,
  summary = '',
): string {
  const steps = getExerciseSteps(exercise);
  const passedBefore = getPassedSteps(progress, exercise.id, steps);
  const rules = listRules(exercise, chooseLanguage(progress.language).language);
  // Leave room for the shell's prompt, or for the message that `--watch` adds.
  const rows = (process.stdout.rows || 24) - (options.watch ? 4 : 1);
  const reportOptions = { paint: getPaint(), unfold: options.unfold, rules, rows };
  if (options.view === 'practice' && record.tests.length > 0)
    return formatStepReport(record, {
      ...reportOptions,
      steps,
      exercise,
      passedBefore,
      summary: summary.trim(),
    });
  return formatTextReport(applyView(record, exercise, options), exercise, reportOptions) + summary;
}

function listRules(exercise: Exercise, language: string): Rule[] {
  const original = readTextFile(exercise, 'brief');
  const localized = readTextFile(exercise, 'brief', language);
  const rules = parseRules(original.text, getExerciseSteps(exercise));
  if (localized.language === original.language) return rules;
  return translateRules(rules, localized.text);
}
