import type { Exercise } from '../../exercises/index.ts';
import { readTextFile } from '../../exercises/index.ts';
import {
  ansiPaint,
  formatStepReport,
  formatTextReport,
  getExerciseSteps,
  type Paint,
  parseRules,
  plainPaint,
  type ResultRecord,
  type Rule,
  redactForClass,
  translateRules,
} from '../../grader/index.ts';
import { type Progress, workedSteps } from '../../learner/index.ts';
import { line, plainText, wrapLine } from '../../text/index.ts';
import { chooseLanguage } from '../choose-language.ts';
import { shouldUseColor } from '../terminal.ts';
import type { GradeCommandOptions } from './grade-options.ts';

/** How verdicts are colored on standard output. */
export function verdictPaint(): Paint {
  return shouldUseColor() ? ansiPaint : plainPaint;
}

/** A record as the command was told to show it: whole, or what a class may see. */
export function applyView(
  record: ResultRecord,
  exercise: Exercise,
  { view }: Pick<GradeCommandOptions, 'view'>,
): ResultRecord {
  return view === 'class' ? redactForClass(record, (group) => exercise.shown[group]) : record;
}

/** The test that has failed or run out of time, in a few lines, while the grading goes on. */
export function earlyText(
  early: ResultRecord,
  exercise: Exercise,
  options: Pick<GradeCommandOptions, 'view'>,
): string {
  const { tests } = applyView(early, exercise, options);
  const { group, name, status, message, at, code } =
    tests.find((test) => test.status === 'timed-out') ??
    tests.findLast((test) => test.status === 'failed')!;
  const what =
    status === 'failed' ? `failed. ${message}`.trim() : 'timed out. Check for an infinite loop.';
  const lines = [
    `The test "${group}: ${name}" ${what}`,
    ...(at ? [`  Your code was at ${at.file}:${at.line}`] : []),
    ...(code ? [`    ${code.split('\n')[0]!.trim()}`] : []),
    'The other tests are still running.',
  ];
  return `${lines.join('\n')}\n`;
}

/** A record as text for a person: step by step for the learner, by groups for a class or where no test ran. */
export function recordText(
  record: ResultRecord,
  exercise: Exercise,
  options: Pick<GradeCommandOptions, 'view' | 'unfold'>,
  progress: Progress,
): string {
  const steps = getExerciseSteps(exercise);
  const passedBefore = workedSteps(progress, exercise.id, steps);
  const rules = listRules(exercise, chooseLanguage(progress.language).language);
  const how = { paint: verdictPaint(), unfold: options.unfold, rules };
  if (options.view === 'practice' && record.tests.length > 0)
    return formatStepReport(record, { ...how, steps, passedBefore });
  return formatTextReport(applyView(record, exercise, options), exercise, how);
}

/** What is left of 80 columns beside the indent and `Rule 10: `. */
const ruleWidth = 67;

/** A report breaks lines only at blanks, so a translation comes with its own breaks. */
function listRules(exercise: Exercise, language: string): Rule[] {
  const [original, shown] = [
    readTextFile(exercise, 'brief'),
    readTextFile(exercise, 'brief', language),
  ];
  const rules = parseRules(original.text, getExerciseSteps(exercise));
  if (shown.language === original.language) return rules;
  return translateRules(rules, shown.text).map(({ translation, ...rule }) => ({
    ...rule,
    translation: translation && wrapLine(line(translation), ruleWidth).map(plainText).join('\n'),
  }));
}
