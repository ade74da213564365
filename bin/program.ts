import { Command, Option } from 'commander';
import { courseVersion, reporters } from '../grader/index.ts';
import { exerciseDebugPort } from '../learner/index.ts';
import type { SetExitCode } from './exit-code.ts';
import { addAuthorCommands } from './program/author-commands.ts';
import { addClassCommands } from './program/class-commands.ts';
import { addClusterCommands } from './program/cluster-commands.ts';
import { activateLanguageFor } from './program/command-language.ts';
import { helpGroups } from './program/help-groups.ts';
import { createLazyAction } from './program/lazy-action.ts';
import { collect, collectChoice, parseNonNegativeInt } from './program/option-parsers.ts';
import { workspaceOption } from './program/options.ts';
import { recoverWorkspace } from './session.ts';
import { pager } from './terminal.ts';

/**
 * Defines the CLI. Each command's code is loaded only when it runs. If `commandName` is a learner's
 * command, the large `cluster`, `class` and `author` groups are left out, so that it starts sooner.
 */
export function createProgram(setExitCode: SetExitCode, commandName?: string): Command {
  const program = new Command('course')
    .description('Learn how Kubernetes works by building it.')
    .version(courseVersion)
    .exitOverride()
    .showHelpAfterError('(run course --help to list the commands)')
    .addHelpText(
      'after',
      '\nExit codes: 0 success, 1 not passed, 2 usage error, 70 internal error,\n130 cancelled.\nTo get started:  npx course launch',
    );

  // A clone lacks .course/, and an old backup has an outdated one. Fix that before any command.
  program.hook('preAction', (_, action) => {
    activateLanguageFor(action);
    const usesWorkspace = action.options.some(({ long }) => long === '--workspace');
    // The terminal UI reports this on its own screen.
    if (!usesWorkspace || action.name() === 'launch') return;
    // The progress that came back may have a language setting.
    if (recoverWorkspace(action.opts().workspace as string | undefined))
      activateLanguageFor(action);
  });

  const run = createLazyAction(setExitCode);
  const command = <Words extends string>(words: Words, description: string, example: string) =>
    program
      .command(words)
      .description(description)
      .addHelpText('after', `\nExample:\n  ${example}`);

  command('launch [exercise]', 'open the course in the terminal', 'npx course launch')
    .helpGroup(helpGroups.start)
    .addOption(workspaceOption())
    .action(run(async () => (await import('./commands/launch.ts')).launch));

  command(
    'init [dir]',
    'create a workspace (default: my-cluster/), or add the files that it lacks',
    'npx course init my-cluster',
  )
    .helpGroup(helpGroups.start)
    .option('--restore', 'bring back a deleted workspace, or saved work that your files lack')
    .addOption(
      new Option(
        '--fresh',
        'start over with stubs and no progress, for example in a fork',
      ).conflicts('restore'),
    )
    .option('--yes', 'with --restore or --fresh, answer yes to every question')
    .action(run(async () => (await import('./commands/init.ts')).init));

  command(
    'list',
    "list lessons and exercises, with what's done and what's next",
    'npx course list --json',
  )
    .helpGroup(helpGroups.start)
    .addOption(workspaceOption())
    .option('--all', "list the full course, even if you're on the core path")
    .option('--json', 'print JSON')
    .action(run(async () => (await import('./commands/list.ts')).list));

  command('read <lesson>', 'print a lesson', `npx course read etcd/revisions | ${pager}`)
    .helpGroup(helpGroups.learn)
    .action(run(async () => (await import('./commands/read.ts')).read));

  command(
    'brief [exercise]',
    "print an exercise's brief",
    `npx course brief etcd/mvcc-store | ${pager}`,
  )
    .helpGroup(helpGroups.learn)
    .addOption(workspaceOption())
    .action(run(async () => (await import('./commands/brief.ts')).brief));

  command(
    'guide [exercise]',
    'print a guide to the upstream code, to read after you pass',
    `npx course guide etcd/mvcc-store | ${pager}`,
  )
    .helpGroup(helpGroups.learn)
    .addOption(workspaceOption())
    .option('--answer', "include the answer to the guide's question")
    .action(run(async () => (await import('./commands/guide.ts')).guide));

  command(
    'types [type-or-exercise]',
    "show a type or function from the kit, or list an exercise's imports",
    'npx course types TxnRequest',
  )
    .helpGroup(helpGroups.learn)
    .addOption(workspaceOption())
    .option('--json', 'print JSON')
    .action(run(async () => (await import('./commands/types.ts')).types));

  command(
    'quiz <lesson>',
    "take a lesson's quiz, or one such as checkpoint-1",
    'npx course quiz etcd/revisions',
  )
    .helpGroup(helpGroups.learn)
    .addOption(workspaceOption())
    .option('--answers', 'print the questions with their answers')
    .action(run(async () => (await import('./commands/quiz.ts')).quiz));

  command(
    'open [exercise]',
    "open an exercise's file in your editor",
    'npx course open etcd/mvcc-store',
  )
    .helpGroup(helpGroups.learn)
    .addOption(workspaceOption())
    .action(run(async () => (await import('./commands/open.ts')).open));

  command(
    'grade [exercises...]',
    'grade your work (default: the current exercise)',
    'npx course grade etcd/mvcc-store --watch',
  )
    .helpGroup(helpGroups.learn)
    .addOption(workspaceOption())
    .option('--all', 'grade every exercise')
    .addOption(
      new Option('--assigned', "grade your assignment, or else what you've started").conflicts(
        'all',
      ),
    )
    .option('--watch', 'regrade on every save until you press Ctrl+C')
    .option('--json', 'print JSON (same as --reporter json)')
    .addOption(new Option('--reporter <form>', 'output format').choices(reporters).default('text'))
    .option('--unfold', 'show every failure in full, not just the first')
    .option('--seed <n>', 'reuse the random input from an earlier run', parseNonNegativeInt)
    .addOption(
      new Option('--view <view>', "show the full result, or only what's visible in a class")
        .choices(['practice', 'class'])
        .default('practice'),
    )
    .addOption(
      new Option('--sandbox <how>', 'how strictly to isolate your code')
        .choices(['auto', 'required', 'none'])
        .default('auto'),
    )
    .action(run(async () => (await import('./commands/grade.ts')).grade));

  command(
    'scene [scene]',
    'watch your code in action, even before it passes; takes a ★ exercise or finale (default: your latest ★)',
    'npx course scene controllers/replicaset',
  )
    .helpGroup(helpGroups.watch)
    .addOption(workspaceOption())
    .option('--json', 'print JSON, one event per line')
    .action(run(async () => (await import('./commands/scene/scene.ts')).scene));

  command(
    'simulate <exercise>',
    'run a simulation and print what happens',
    'npx course simulate etcd/mvcc-store --steps 10 --do 4:delete-web',
  )
    .helpGroup(helpGroups.watch)
    .addOption(workspaceOption())
    .option(
      '--with <exercise>',
      'use your solution to this exercise; repeatable (default: all that have passed)',
      collect,
    )
    .option('--references', 'use only the reference solutions')
    .option(
      '--seed <n>',
      'random seed; each seed produces different events',
      parseNonNegativeInt,
      1,
    )
    .option('--steps <n>', 'number of steps to run', parseNonNegativeInt, 12)
    .option('--do <step:choice>', 'make a choice after the given step; repeatable', collectChoice)
    .option('--pictures', 'draw every frame (a terminal always shows the last one)')
    .option('--json', 'print JSON')
    .action(run(async () => (await import('./commands/simulate.ts')).simulate));

  command(
    'story',
    'simulate a whole cluster, using your solutions that have passed',
    'npx course story --with controllers/replicaset --bisect',
  )
    .helpGroup(helpGroups.watch)
    .addOption(workspaceOption())
    .option(
      '--with <exercise...>',
      'use your solutions to these exercises (default: all that have passed)',
    )
    .option('--references', 'use only the reference solutions')
    .option('--bisect', 'if the story stops early, find which of your files causes it')
    .option(
      '--seed <n>',
      'random seed; each seed delays different messages',
      parseNonNegativeInt,
      1,
    )
    .option('--pictures', 'draw every frame (a terminal always shows the last one)')
    .option('--json', 'print JSON')
    .action(run(async () => (await import('./commands/story.ts')).story));

  command(
    'nftables',
    'send real connections through your nftables rules, in a throwaway network namespace (Linux)',
    'npx course nftables --references',
  )
    .helpGroup(helpGroups.watch)
    .addOption(workspaceOption())
    .option('--references', 'use the reference solution instead of your file')
    .option('--json', 'print JSON')
    .action(run(async () => (await import('./commands/nftables/nftables.ts')).nftables));

  command(
    'trace [exercise]',
    'replay a failing test step by step to see what your code did',
    'npx course trace etcd/raft-leader-election',
  )
    .helpGroup(helpGroups.stuck)
    .addOption(workspaceOption())
    .option('--test <name>', 'part of a test name (default: the first failing test)')
    .option('--seed <n>', 'reuse the random input from an earlier run', parseNonNegativeInt)
    .option('--json', 'print JSON')
    .action(run(async () => (await import('./commands/trace.ts')).trace));

  command(
    'debug [exercise]',
    'debug a failing test, with breakpoints in your own file',
    'npx course debug etcd/mvcc-store',
  )
    .helpGroup(helpGroups.stuck)
    .addOption(workspaceOption())
    .option('--test <name>', 'part of a test name (default: the first failing test)')
    .option('--seed <n>', 'reuse the random input from an earlier run', parseNonNegativeInt)
    .option(
      '--port <n>',
      'port for the debugger to attach to',
      parseNonNegativeInt,
      exerciseDebugPort,
    )
    .addOption(new Option('--stay', 'wait for Enter before exiting').hideHelp())
    .action(run(async () => (await import('./commands/debug.ts')).debug));

  command(
    'built',
    "summarize what you've built, as Markdown for a README",
    'npx course built --save',
  )
    .helpGroup(helpGroups.watch)
    .addOption(workspaceOption())
    .option('--save', 'save it as what-i-built.md in your workspace; never overwrites')
    .action(run(async () => (await import('./commands/built.ts')).built));

  command(
    'hand-in',
    'package your work as a single file to submit',
    'npx course hand-in --assignment week-1.json',
  )
    .helpGroup(helpGroups.school)
    .addOption(workspaceOption())
    .option(
      '--assignment <json>',
      "the assignment file from your teacher (default: the one in your workspace, or else every exercise you've started)",
    )
    .option(
      '--from <name>',
      "your full name and student ID, saved for next time; in a team, pass every member's name for each assignment",
    )
    .option(
      '--out <file>',
      'output file or directory (default: ./hand-in-TITLE.zip, or ./hand-in.zip without an assignment)',
    )
    .action(run(async () => (await import('./commands/hand-in.ts')).handIn));

  command(
    'hint [exercise] [n]',
    'show the next hint for the first failing test group',
    'npx course hint etcd/mvcc-store',
  )
    .helpGroup(helpGroups.stuck)
    .addOption(workspaceOption())
    .option('--group <title>', 'show hints for a different test group')
    .option('--opened', "print the hints that you've already opened, and open no other")
    .action(run(async () => (await import('./commands/hint.ts')).hint));

  command(
    'diff [exercise]',
    'compare your file with the stub and, once you pass, with the reference solution',
    'npx course diff etcd/mvcc-store',
  )
    .helpGroup(helpGroups.stuck)
    .addOption(workspaceOption())
    .action(run(async () => (await import('./commands/diff.ts')).diff));

  command(
    'solution [exercise]',
    'show the solution after a pass or a last hint',
    'npx course solution etcd/mvcc-store',
  )
    .helpGroup(helpGroups.stuck)
    .addOption(workspaceOption())
    .option('--unlock', 'for teachers: show it at any time')
    .action(run(async () => (await import('./commands/solution.ts')).solution));

  command(
    'reset <exercise>',
    "list your file's versions, or back it up and restore one of them or the stub",
    'npx course reset etcd/mvcc-store',
  )
    .helpGroup(helpGroups.workspace)
    .addOption(workspaceOption())
    .option('--yes', 'answer yes to every question')
    .addOption(
      new Option('--list', 'list the saved versions, with their ids, times and scores').conflicts(
        'to',
      ),
    )
    .option(
      '--to <version>',
      'restore the version with this id, your last "passing" or "graded" one, or go back this many graded versions',
    )
    .action(run(async () => (await import('./commands/reset.ts')).reset));

  command('undo', 'restore the file that the last reset or update replaced', 'npx course undo')
    .helpGroup(helpGroups.workspace)
    .addOption(workspaceOption())
    .option('--redo', 'reverse the last undo')
    .option('--yes', "go ahead even if that replaces work that you've done since")
    .action(run(async () => (await import('./commands/undo.ts')).undo));

  command(
    'update',
    'merge new course content into your workspace, keeping your work; backs up each file first',
    'npx course update --dry-run',
  )
    .helpGroup(helpGroups.workspace)
    .addOption(workspaceOption())
    .option('--dry-run', 'show what would change without changing anything')
    .action(run(async () => (await import('./commands/update.ts')).update));

  command(
    'language [tag]',
    'show or set the language of lessons, briefs and hints; auto follows your locale',
    'npx course language zh-CN',
  )
    .helpGroup(helpGroups.workspace)
    .addOption(workspaceOption())
    .action(run(async () => (await import('./commands/language.ts')).language));

  command(
    'completion [shell...]',
    'print a shell completion script for bash, zsh or fish',
    'npx course completion bash > ~/.course.bash && source ~/.course.bash',
  )
    .helpGroup(helpGroups.workspace)
    .addOption(new Option('--words', 'list completions for these words').hideHelp())
    .action(async (words, options) =>
      (await import('./commands/completion.ts')).completion(program, words, options),
    );

  command('doctor', 'check your setup and suggest fixes', 'npx course doctor')
    .helpGroup(helpGroups.workspace)
    .addOption(workspaceOption())
    .option('--json', 'print JSON')
    .action(run(async () => (await import('./commands/doctor.ts')).doctor));

  const isDefined = program.commands.some((each) => each.name() === commandName);
  // Completion needs to know every command.
  if (isDefined && commandName !== 'completion') return program;
  addClusterCommands(program, run);
  addClassCommands(program, run);
  addAuthorCommands(program, run);
  return program.commandsGroup(helpGroups.other).helpCommand(true);
}
