import type { Command } from 'commander';
import { outOption, sandboxOption } from './class-options.ts';
import { classGroups } from './help-groups.ts';
import type { LazyAction } from './lazy-action.ts';

/** Adds the `course class` commands that change a student's uploads. */
export function addUploadCommands(classCommand: Command, run: LazyAction): void {
  classCommand
    .command('add <student> <work...>')
    .helpGroup(classGroups.manual)
    .description('add and grade the files or folders from one email (none takes them back)')
    .addOption(outOption())
    .option('--submitted <time>', 'the date and time when the work arrived')
    .option('--reason <text>', 'the reason, visible only to you', '')
    .addOption(sandboxOption())
    .addHelpText(
      'after',
      '\nExample:\n  npx course class add ada fix.zip --submitted "2026-12-04 18:00" --out results',
    )
    .action(run(async () => (await import('../commands/class/class-add.ts')).classAdd));
  classCommand
    .command('attempt <student> [number]')
    .helpGroup(classGroups.manual)
    .description(
      "choose which attempt counts (none follows the assignment's rule), or correct its time",
    )
    .addOption(outOption())
    .option(
      '--submitted <time>',
      'only set the time of this attempt, or else the latest (none takes it back)',
    )
    .option('--reason <text>', 'the reason, visible only to you', '')
    .addHelpText(
      'after',
      '\nExamples:\n  npx course class attempt ada 1 --out results\n  npx course class attempt ada --submitted "2026-12-04 18:00" --out results',
    )
    .action(run(async () => (await import('../commands/class/class-attempt.ts')).classAttempt));
}
