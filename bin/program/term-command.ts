import { type Command, InvalidArgumentError, Option } from 'commander';
import { type TermRequest, termFormats } from '../../grader/index.ts';
import type { EndWith } from '../exit-code.ts';
import { addFillOptions } from './fill-options.ts';
import { classGroups } from './help-groups.ts';
import { percent, wholeNumber } from './read-values.ts';

/** `course class term`: one gradebook of several weeks. */
export function addTermCommand(course: Command, endWith: EndWith): void {
  const term = course
    .command('term <folders...>')
    .helpGroup(classGroups.results)
    .description("one gradebook of the weeks' output folders, and who falls behind")
    .option('--out <dir>', "write the term's page into this folder")
    .option('--title <text>', 'its name, and that of its column in gradebooks', 'Term')
    .option('--weight <folder=n>', "a week's weight; by default its assignment's, or 1", weight)
    .option('--drop <n>', "how many of each learner's worst weeks do not count", wholeNumber, 0)
    .addOption(
      new Option('--absent <how>', 'weeks before a learner joined, or after they left')
        .choices(['skip', 'zero'])
        .default('skip'),
    )
    .option('--behind <percent>', 'below this, a learner falls behind', percent, 50)
    .addOption(new Option('--format <form>', 'print the grades in this form').choices(termFormats));
  addFillOptions(term)
    .option('--zeros', 'count as 0 what has no grade')
    .addHelpText('after', '\nExample:\n  npx course class term results/week-* --drop 1 --out term')
    .action(async (folders, options) =>
      endWith(await (await import('../commands/class/class-term.ts')).classTerm(folders, options)),
    );
}

function weight(text: string, before: TermRequest['weights'] = []): TermRequest['weights'] {
  const [, folder, number] = /^(.+)=(\d{1,6}(?:\.\d+)?)$/.exec(text) ?? [];
  if (!folder) throw new InvalidArgumentError('write a folder and a number, as in week-3=2.');
  return [...before, { folder, weight: Number(number) }];
}
