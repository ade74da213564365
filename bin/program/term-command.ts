import { type Command, InvalidArgumentError, Option } from 'commander';
import { type TermRequest, termFormats } from '../../classroom/index.ts';
import { addFillOptions } from './fill-options.ts';
import { classGroups } from './help-groups.ts';
import type { LazyAction } from './lazy-action.ts';
import { collectAnswer, parseNonNegativeInt, parsePercent } from './option-parsers.ts';

/** Adds `course class term`, which combines several weeks into one gradebook. */
export function addTermCommand(classCommand: Command, run: LazyAction): void {
  const term = classCommand
    .command('term <folders...>')
    .helpGroup(classGroups.start)
    .description('combine weekly results into one gradebook and show who is falling behind')
    .option('--out <dir>', 'write the term report to this folder')
    .option('--title <text>', "the term's name, also used for its gradebook column", 'Term')
    .option(
      '--weight <folder=n>',
      "a week's or table's weight (default: its assignment's weight, or 1)",
      collectWeight,
    )
    .option('--drop <n>', "how many of each student's lowest weeks to drop", parseNonNegativeInt, 0)
    .addOption(
      new Option('--absent <how>', 'how to count weeks before a student joined or after they left')
        .choices(['skip', 'zero'])
        .default('skip'),
    )
    .option(
      '--answer <student=who>',
      'say who a student was in earlier weeks; remembered',
      collectAnswer,
    )
    .option(
      '--behind <percent>',
      'flag students below this percentage as falling behind',
      parsePercent,
      50,
    )
    .addOption(
      new Option('--format <form>', 'print the grades in this format').choices(termFormats),
    );
  addFillOptions(term)
    .option('--zeros', 'count ungraded work as 0')
    .addHelpText(
      'after',
      `
To count interview or exam marks, list their table (CSV or .xlsx) with the
folders. If it has several columns of marks, write FILE#COLUMN.

Examples:
  npx course class term results/week-* --drop 1 --out term
  npx course class term results/week-* exam.csv --weight exam.csv=12`,
    )
    .action(run(async () => (await import('../commands/class/class-term.ts')).classTerm));
}

function collectWeight(
  text: string,
  previous: TermRequest['weights'] = [],
): TermRequest['weights'] {
  const [, folder, number] = /^(.+)=(\d{1,6}(?:\.\d+)?)$/.exec(text) ?? [];
  if (!folder) throw new InvalidArgumentError('expected a folder and a number, such as week-3=2.');
  return [...previous, { folder, weight: Number(number) }];
}
