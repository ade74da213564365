import type { Command } from 'commander';
import { outOption, sandboxOption, teamOption } from './class-options.ts';
import { classGroups } from './help-groups.ts';
import type { LazyAction } from './lazy-action.ts';
import { collect } from './option-parsers.ts';

/** Adds the `course class` commands that mark work without the browser. */
export function addMarkingCommands(classCommand: Command, run: LazyAction): void {
  classCommand
    .command('override <student> <exercise> <points>')
    .helpGroup(classGroups.manual)
    .description('set points manually (none removes the override); survives regrading')
    .addOption(outOption())
    .addOption(teamOption())
    .option('--reason <text>', 'the reason, shown to the student; required except with none')
    .option(
      '--group <name>',
      "override only this test group: a percentage, or points out of the exercise's own 100",
    )
    .option('--bonus', 'allow more than full points')
    .option('--no-late-penalty', "don't apply the late penalty to these points")
    .addHelpText(
      'after',
      '\nExample:\n  npx course class override ada etcd/mvcc-store 90% --out results --reason "typo in the brief"',
    )
    .action(run(async () => (await import('../commands/class/class-override.ts')).classOverride));
  classCommand
    .command('excuse <student>')
    .helpGroup(classGroups.manual)
    .description('excuse a student, who then gets no grade; survives regrading')
    .addOption(outOption())
    .option('--reason <text>', 'the reason, visible only to you', '')
    .option('--undo', 'restore the grade, even if the roster or assignment excuses the student')
    .addHelpText('after', '\nExample:\n  npx course class excuse ada --out results --reason "ill"')
    .action(run(async () => (await import('../commands/class/class-excuse.ts')).classExcuse));
  classCommand
    .command('comment <student> [exercise] [line] [text]')
    .usage('[options] <student> [<exercise> <line>] <text>')
    .helpGroup(classGroups.manual)
    .description('comment on a line or on the whole submission (none removes the comment)')
    .addOption(outOption())
    .addOption(teamOption())
    .addHelpText(
      'after',
      '\nExample:\n  npx course class comment ada "Clear and well tested." --out results\n  npx course class comment ada etcd/mvcc-store 12 "A Map keeps this sorted for you." --out results',
    )
    .action(async (learner, exercise, line, text, options) =>
      (await import('../commands/class/class-comment.ts')).classComment(
        learner,
        [exercise, line, text].filter((word) => word !== undefined),
        options,
      ),
    );
  classCommand
    .command('merge <copy>')
    .helpGroup(classGroups.manual)
    .description("merge a colleague's marking from their copy of the folder, or a zip of it")
    .addOption(outOption())
    .option(
      '--keep <which>',
      "settle conflicts: mine, theirs, or one value's code (repeatable)",
      collect,
    )
    .addOption(sandboxOption())
    .addHelpText('after', '\nExample:\n  npx course class merge marked.zip --out results')
    .action(run(async () => (await import('../commands/class/class-merge.ts')).classMerge));
  classCommand
    .command('history [student]')
    .helpGroup(classGroups.manual)
    .description('list manual grade changes, who made them, and when')
    .addOption(outOption())
    .addHelpText('after', '\nExample:\n  npx course class history ada --out results')
    .action(run(async () => (await import('../commands/class/class-history.ts')).classHistory));
}
