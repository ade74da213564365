import { type Command, Option } from 'commander';
import { exportFormats } from '../../classroom/index.ts';
import { databaseOption, outOption, sandboxOption, teamOption } from './class-options.ts';
import { addFillOptions } from './fill-options.ts';
import { classGroups, helpGroups } from './help-groups.ts';
import type { LazyAction } from './lazy-action.ts';
import { addMarkingCommands } from './marking-commands.ts';
import {
  collect,
  collectAnswer,
  collectWords,
  parseNonNegativeInt,
  parsePercent,
  parsePositiveInt,
} from './option-parsers.ts';
import { addTermCommand } from './term-command.ts';
import { addUploadCommands } from './upload-commands.ts';

/** Adds `course class`, for teachers. */
export function addClassCommands(program: Command, run: LazyAction): void {
  const classCommand = program
    .command('class')
    .helpGroup(helpGroups.school)
    .description('for teachers: grade a whole class');
  // With their arguments, the commands leave no room for descriptions in 80 columns.
  classCommand.configureHelp({
    ...program.configureHelp(),
    subcommandTerm: (command) => command.name(),
  });
  classCommand
    .command('plan')
    .helpGroup(classGroups.start)
    .description('show a plan for your class; with --start, write its assignments')
    .option(
      '--weeks <count>',
      'follow the milestones for this many weeks (default: twelve weeks by component)',
      parsePositiveInt,
    )
    .addOption(
      new Option('--days <count>', "like --weeks, for a workshop that does a week's work each day")
        .argParser(parsePositiveInt)
        .conflicts('weeks'),
    )
    .option(
      '--milestones <names...>',
      'the milestones to teach first after the core path, in order, such as operators,etcd; --weeks 3 lists them all',
      collectWords,
    )
    .option('--project', 'follow the milestones, and make the last week the final project')
    .option(
      '--start <date>',
      "the first day of week 1; each assignment is due on its week's last day",
    )
    .option('--skip <date>', 'skip the week that contains this date; repeatable', collect)
    .option('--time-zone <name>', "such as Europe/Berlin (default: this computer's time zone)")
    .option('--late <percent>', 'penalty per day late (default: none)', parsePercent)
    .addOption(
      new Option('--count <what>', 'what earns points (default: tests)').choices([
        'tests',
        'steps',
        'exercises',
      ]),
    )
    .option('--out <dir>', 'output folder (default: assignments)')
    .option('--force', 'overwrite existing files whose content differs')
    .option('--dry-run', 'show the plan with the dates from --start, without writing it')
    .addHelpText(
      'after',
      '\nExample:\n  npx course class plan --weeks 8 --start 2027-01-11 --skip 2027-02-15',
    )
    .action(run(async () => (await import('../commands/class/class-plan.ts')).classPlan));
  classCommand
    .command('grade [submissions]')
    .helpGroup(classGroups.start)
    .description('grade a download or a folder; settings are remembered for the next run')
    .addOption(outOption())
    .option(
      '--roster <file>',
      'the student list, as CSV or .xlsx: id, name, email, group, extension',
    )
    .option('--no-roster', 'grade without the remembered roster')
    .option('--sheet <name>', 'which sheet holds the roster, if several list students')
    .option(
      '--assignment <json>',
      'exercises and grading rules (default: assignment.json in the folder)',
    )
    .addOption(
      new Option(
        '--groups <meaning>',
        "whether the roster's groups share their work (teams) or not; remembered for this week",
      ).choices(['teams', 'sections']),
    )
    .option(
      '--answer <subject=meaning>',
      'answer a question about a column or a kind of file; remembered',
      collectAnswer,
    )
    .option('--forget <subject>', 'forget an earlier answer', collect)
    .option('--jobs <n>', 'parallel grading jobs (default: one per core)', parsePositiveInt)
    .addOption(
      databaseOption('store the class in PostgreSQL so that other computers can help grade'),
    )
    .addOption(
      new Option(
        '--preview',
        'regrade and show which grades would change, without applying them',
      ).conflicts('dryRun'),
    )
    .option(
      '--replace',
      "replace another assignment's grades, or drop work missing from a new download",
    )
    .option('--dry-run', 'show which work is matched to which student, and why, without grading')
    .addOption(sandboxOption())
    .addHelpText(
      'after',
      '\nExamples:\n  npx course class grade download.zip --out results/week-01 \\\n    --roster roster.csv --assignment assignments/week-01.json\n  npx course class grade --out results/week-01    # again, with the same settings',
    )
    .action(run(async () => (await import('../commands/class/class-grade.ts')).classGrade));
  classCommand
    .command('mark')
    .helpGroup(classGroups.start)
    .description('comment on code and adjust points in your browser')
    .addOption(outOption())
    .option('--port <n>', 'local port to listen on; 0 picks a free one', parseNonNegativeInt, 0)
    .option('--no-browser', 'print the link without opening a browser')
    .addHelpText('after', '\nExample:\n  npx course class mark --out results')
    .action(run(async () => (await import('../commands/class/class-mark.ts')).classMark));
  classCommand
    .command('extend <student> <time>')
    .helpGroup(classGroups.start)
    .description('grant an extension, before or after grading: 48h, 2d or a date (none removes it)')
    .addOption(outOption())
    .addOption(teamOption())
    .option('--reason <text>', 'the reason, visible only to you', '')
    .addHelpText('after', '\nExample:\n  npx course class extend ada 2d --out results')
    .action(run(async () => (await import('../commands/class/class-extend.ts')).classExtend));
  const exportCommand = classCommand
    .command('export')
    .helpGroup(classGroups.start)
    .description('export grades or feedback for another system')
    .addOption(outOption())
    .addOption(new Option('--format <form>', 'output format').choices(exportFormats));
  addFillOptions(exportCommand)
    .option('--zeros', "count submissions that couldn't be graded as 0")
    .option('--learner <id>', 'export only this student')
    .addHelpText(
      'after',
      '\nExamples:\n  npx course class export --out results --into grades.xlsx --to filled.xlsx\n  npx course class export --out results --format moodle-feedback --to back.zip',
    )
    .action(run(async () => (await import('../commands/class/class-export.ts')).classExport));
  addTermCommand(classCommand, run);
  addUploadCommands(classCommand, run);
  addMarkingCommands(classCommand, run);
  classCommand
    .command('interview [student]')
    .helpGroup(classGroups.reports)
    .description("write a sheet with questions, model answers and a student's code")
    .addOption(outOption())
    .option('--sample <n>', 'pick this many students at random', parsePositiveInt)
    .option('--exercise <name>', 'ask about this exercise instead of a random one')
    .option('--seed <n>', "repeat an earlier run's students and questions", parseNonNegativeInt)
    .addHelpText(
      'after',
      '\nExamples:\n  npx course class interview ada --out results\n  npx course class interview --sample 3 --out results',
    )
    .action(run(async () => (await import('../commands/class/class-interview.ts')).classInterview));
  classCommand
    .command('similar')
    .helpGroup(classGroups.reports)
    .description('find similar submissions; requires the @dodona/dolos-lib package')
    .addOption(outOption())
    .option('--least <percent>', 'list pairs that are at least this similar', parsePercent, 70)
    .addHelpText('after', '\nExample:\n  npx course class similar --out results --least 80')
    .action(run(async () => (await import('../commands/class/class-similar.ts')).classSimilar));
  classCommand
    .command('report')
    .helpGroup(classGroups.reports)
    .description("regenerate the class report and each student's feedback")
    .addOption(outOption())
    .addHelpText('after', '\nExample:\n  npx course class report --out results')
    .action(run(async () => (await import('../commands/class/class-report.ts')).classReport));
  classCommand
    .command('assignment <json>')
    .helpGroup(classGroups.reports)
    .description(
      'print a copy of an assignment for students, without the excused list or the path to your tests',
    )
    .addHelpText(
      'after',
      '\nExample:\n  npx course class assignment week-1.json > for-students/assignment.json',
    )
    .action(
      run(async () => (await import('../commands/class/class-assignment.ts')).classAssignment),
    );
  classCommand
    .command('work')
    .helpGroup(classGroups.database)
    .description('run a worker that grades the classes in a database until none are left')
    .addOption(databaseOption('the database with the classes').makeOptionMandatory())
    .option('--jobs <n>', 'parallel grading jobs (default: one per core)', parsePositiveInt)
    .option('--assignment <json>', "the class's assignment, if it has custom tests")
    .addOption(sandboxOption())
    .addHelpText(
      'after',
      '\nExample:\n  npx course class work --database postgres://teacher@db.example/school',
    )
    .action(run(async () => (await import('../commands/class/class-work.ts')).classWork));
  classCommand
    .command('status')
    .helpGroup(classGroups.database)
    .description('show grading progress and active workers for the classes in a database')
    .addOption(databaseOption('the database with the classes').makeOptionMandatory())
    .option('--json', 'print JSON')
    .addHelpText(
      'after',
      '\nExample:\n  npx course class status --database postgres://teacher@db.example/school',
    )
    .action(run(async () => (await import('../commands/class/class-status.ts')).classStatus));
  classCommand
    .command('remove <class>')
    .helpGroup(classGroups.database)
    .description('delete a class and all its student data from a database')
    .addOption(databaseOption('the database with the class').makeOptionMandatory())
    .addHelpText(
      'after',
      '\nExample:\n  npx course class remove week-1-3f2a --database postgres://teacher@db.example/school',
    )
    .action(run(async () => (await import('../commands/class/class-remove.ts')).classRemove));
  classCommand.commandsGroup(helpGroups.other).helpCommand(true);
}
