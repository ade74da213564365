import type { Command } from 'commander';
import { helpGroups } from './help-groups.ts';
import type { LazyAction } from './lazy-action.ts';

/** Adds `course author`, for people who write lessons and exercises. */
export function addAuthorCommands(program: Command, run: LazyAction): void {
  const author = program
    .command('author')
    .helpGroup(helpGroups.other)
    .description('for authors: create and check lessons and exercises (requires a clone)');
  author
    .command('new <exercise>')
    .description('create the two directories for a new exercise')
    .requiredOption('--lesson <id>', 'the lesson that teaches it')
    .option('--title <title>', 'the exercise title')
    .addHelpText('after', '\nExample:\n  npx course author new etcd/counter --lesson etcd/watch')
    .action(run(async () => (await import('../commands/author-new.ts')).authorNew));
  author
    .command('check [exercises...]')
    .description(
      'check lessons and exercises: the stub fails, the reference solution passes, mutants are killed, and no file is missing or stray',
    )
    .option('--no-mutants', 'skip the mutants, which take most of the time')
    .option(
      '--record',
      "update feedback.txt (each mutant's points and first failure) instead of comparing against it, and stamp the translated files that you name as up to date; review the diff before you commit",
    )
    .addHelpText(
      'after',
      '\nExamples:\n  npx course author check etcd/mvcc-store\n  npx course author check lessons\n  npx course author check exercises/etcd/watch/brief.zh-CN.md --record',
    )
    .action(run(async () => (await import('../commands/author-check.ts')).authorCheck));
  author
    .command('messages <language>')
    .description("print the messages that a language doesn't translate yet, as JSON")
    .addHelpText('after', '\nExample:\n  npx course author messages zh-CN')
    .action(run(async () => (await import('../commands/author-messages.ts')).authorMessages));
  author
    .command('mutate [exercises...]')
    .description(
      'mutate the reference solution, count how many mutants the suite catches, and record the score',
    )
    .option(
      '--accepted',
      'mutate the accepted solutions instead, and list the mutants that no test catches',
    )
    .addHelpText(
      'after',
      '\nExamples:\n  npx course author mutate etcd/mvcc-store\n  npx course author mutate --accepted etcd/mvcc-store',
    )
    .action(run(async () => (await import('../commands/author-mutate.ts')).authorMutate));
}
