import { type Command, Option } from 'commander';
import { exportFormats } from '../../grader/index.ts';
import type { EndWith } from '../exit-code.ts';
import { addFillOptions } from './fill-options.ts';
import { classGroups, groups } from './help-groups.ts';
import { answer, collect, percent, positive, wholeNumber } from './read-values.ts';
import { addTermCommand } from './term-command.ts';

const out = () => new Option('--out <dir>', "the class's output folder").makeOptionMandatory();

/** Also from the environment, so that no password stands in a list of processes. */
const database = (what: string) =>
  new Option('--database <address>', `${what}: postgres://USER@HOST/NAME`).env('COURSE_DATABASE');
const sandbox = () =>
  new Option('--sandbox <how>', 'required: only in a bubblewrap box; auto: the best there is')
    .choices(['required', 'auto'])
    .default('required');

/** `course class`: for teachers. */
export function addClassCommands(program: Command, endWith: EndWith): void {
  const course = program
    .command('class')
    .helpGroup(groups.school)
    .description('for teachers: grade a whole class');
  course
    .command('grade [submissions]')
    .helpGroup(classGroups.grade)
    .description('grade a download or a folder; the class remembers its set-up for the next run')
    .addOption(out())
    .option('--roster <file>', 'the learners, as CSV or .xlsx: id, name, email, group, extension')
    .option('--no-roster', 'grade without the roster that the class remembers')
    .option('--sheet <name>', 'the sheet of the roster, if several sheets list learners')
    .option('--assignment <json>', 'what counts and how; by default assignment.json in the folder')
    .addOption(
      new Option(
        '--groups <meaning>',
        "whether the roster's groups share their work (teams) or not; the class remembers it",
      ).choices(['teams', 'sections']),
    )
    .option(
      '--answer <subject=meaning>',
      'answer a question about a column or a kind of file; the class remembers it',
      answer,
    )
    .option('--forget <subject>', 'take an answer back', collect)
    .option('--jobs <n>', 'gradings at a time, by default one a core', positive)
    .addOption(database('keep the class in PostgreSQL, so that other computers can take part'))
    .addOption(
      new Option(
        '--preview',
        'grade again, but only say whose grade would change; nothing counts yet',
      ).conflicts('dryRun'),
    )
    .option(
      '--replace',
      'replace the grades of another assignment, or work that a new download lacks',
    )
    .option('--dry-run', 'say who would be graded with what, and why; grade nothing')
    .addOption(sandbox())
    .addHelpText(
      'after',
      '\nExamples:\n  npx course class grade download.zip --out results --roster roster.csv\n  npx course class grade --out results',
    )
    .action(async (dir, options) =>
      endWith(await (await import('../commands/class/class-grade.ts')).classGrade(dir, options)),
    );
  course
    .command('work')
    .helpGroup(classGroups.database)
    .description('help to grade the classes of a database, until nothing is left')
    .addOption(database('where the classes are').makeOptionMandatory())
    .option('--jobs <n>', 'gradings at a time, by default one a core', positive)
    .option('--assignment <json>', 'the one of the class, if it has tests of its own')
    .addOption(sandbox())
    .addHelpText(
      'after',
      '\nExample:\n  npx course class work --database postgres://teacher@db.example/school',
    )
    .action(async (options) =>
      endWith(await (await import('../commands/class/class-work.ts')).classWork(options)),
    );
  course
    .command('mark')
    .helpGroup(classGroups.byHand)
    .description('comment the code and change points in your browser')
    .addOption(out())
    .option('--port <n>', 'its port on this computer; by default any', wholeNumber, 0)
    .option('--no-browser', 'only print the address')
    .addHelpText('after', '\nExample:\n  npx course class mark --out results')
    .action(async (options) =>
      (await import('../commands/class/class-mark.ts')).classMark(options),
    );
  course
    .command('plan')
    .helpGroup(classGroups.grade)
    .description('show a plan for twelve weeks; with --start, write its assignments')
    .option('--start <date>', 'the first day of week 1; each week is due on its last day')
    .option('--skip <date>', 'a day of a week that is free; can be repeated', collect)
    .option('--time-zone <name>', 'such as Europe/Berlin; by default that of this computer')
    .option('--late <percent>', 'what each day of lateness costs; by default nothing', percent)
    .addOption(
      new Option('--count <what>', 'what earns points; by default tests').choices([
        'tests',
        'steps',
        'exercises',
      ]),
    )
    .option('--out <dir>', 'where to write them; by default assignments')
    .option('--force', 'replace files that exist with other content')
    .addHelpText(
      'after',
      '\nExample:\n  npx course class plan --start 2027-01-11 --skip 2027-02-15',
    )
    .action(async (options) =>
      (await import('../commands/class/class-plan.ts')).classPlan(options),
    );
  course
    .command('assignment <json>')
    .helpGroup(classGroups.grade)
    .description(
      'print an assignment for learners: without who is excused, and where your tests are',
    )
    .addHelpText(
      'after',
      '\nExample:\n  npx course class assignment week-1.json > for-learners/assignment.json',
    )
    .action(async (path) =>
      (await import('../commands/class/class-assignment.ts')).classAssignment(path),
    );
  course
    .command('status')
    .helpGroup(classGroups.database)
    .description('how far the classes of a database are, and who grades what')
    .addOption(database('where the classes are').makeOptionMandatory())
    .option('--json', 'for programs')
    .addHelpText(
      'after',
      '\nExample:\n  npx course class status --database postgres://teacher@db.example/school',
    )
    .action(async (options) =>
      (await import('../commands/class/class-status.ts')).classStatus(options),
    );
  course
    .command('remove <class>')
    .helpGroup(classGroups.database)
    .description('delete a class from a database, with all that is known of its learners')
    .addOption(database('where the class is').makeOptionMandatory())
    .addHelpText(
      'after',
      '\nExample:\n  npx course class remove week-1-3f2a --database postgres://teacher@db.example/school',
    )
    .action(async (id, options) =>
      (await import('../commands/class/class-remove.ts')).classRemove(id, options),
    );
  course
    .command('report')
    .helpGroup(classGroups.results)
    .description("write the class's page and each learner's feedback again")
    .addOption(out())
    .addHelpText('after', '\nExample:\n  npx course class report --out results')
    .action(async (options) =>
      (await import('../commands/class/class-report.ts')).classReport(options),
    );
  const exporting = course
    .command('export')
    .helpGroup(classGroups.results)
    .description('give grades or feedback to another system')
    .addOption(out())
    .addOption(new Option('--format <form>', 'the form').choices(exportFormats));
  addFillOptions(exporting)
    .option('--zeros', 'count as 0 what was handed in and could not be graded')
    .option('--learner <id>', 'one learner alone')
    .addHelpText(
      'after',
      '\nExamples:\n  npx course class export --out results --into grades.xlsx --to filled.xlsx\n  npx course class export --out results --format moodle-feedback --to back.zip',
    )
    .action(async (options) =>
      endWith(await (await import('../commands/class/class-export.ts')).classExport(options)),
    );
  addTermCommand(course, endWith);
  course
    .command('similar')
    .helpGroup(classGroups.results)
    .description('compare submissions with each other; needs the package @dodona/dolos-lib')
    .addOption(out())
    .option('--least <percent>', 'list pairs that are at least this similar', percent, 70)
    .addHelpText('after', '\nExample:\n  npx course class similar --out results --least 80')
    .action(async (options) =>
      (await import('../commands/class/class-similar.ts')).classSimilar(options),
    );
  course
    .command('override <learner> <exercise> <points>')
    .helpGroup(classGroups.byHand)
    .description('set points by hand (none takes it back); survives regrading')
    .addOption(out())
    .requiredOption('--reason <text>', 'why; the learner reads it')
    .option(
      '--group <name>',
      "only for this group of tests: give 50%, or points of the exercise's own 100",
    )
    .option('--bonus', 'allow more than full points')
    .option('--no-late-penalty', 'take nothing off these points for lateness')
    .addHelpText(
      'after',
      '\nExample:\n  npx course class override ada etcd/mvcc-store 90% --out results --reason "typo in the brief"',
    )
    .action(async (learner, exercise, points, options) =>
      (await import('../commands/class/class-override.ts')).classOverride(
        learner,
        exercise,
        points,
        options,
      ),
    );
  course
    .command('excuse <learner>')
    .helpGroup(classGroups.byHand)
    .description('give a learner no grade; survives regrading')
    .addOption(out())
    .option('--reason <text>', 'why; only you read it', '')
    .option('--undo', 'give the grade again, whatever roster and assignment say')
    .addHelpText('after', '\nExample:\n  npx course class excuse ada --out results --reason "ill"')
    .action(async (learner, options) =>
      (await import('../commands/class/class-excuse.ts')).classExcuse(learner, options),
    );
  course
    .command('extend <learner> <time>')
    .helpGroup(classGroups.byHand)
    .description('give more time: 48h, 2d or a date (none takes it back); survives regrading')
    .addOption(out())
    .option('--reason <text>', 'why; only you read it', '')
    .addHelpText('after', '\nExample:\n  npx course class extend ada 2d --out results')
    .action(async (learner, time, options) =>
      (await import('../commands/class/class-extend.ts')).classExtend(learner, time, options),
    );
  course
    .command('attempt <learner> <number>')
    .helpGroup(classGroups.byHand)
    .description('say which attempt counts (none leaves it to the assignment); survives regrading')
    .addOption(out())
    .option('--reason <text>', 'why; only you read it', '')
    .addHelpText('after', '\nExample:\n  npx course class attempt ada 1 --out results')
    .action(async (learner, number, options) =>
      (await import('../commands/class/class-attempt.ts')).classAttempt(learner, number, options),
    );
  course
    .command('history [learner]')
    .helpGroup(classGroups.byHand)
    .description('list who changed grades by hand, and when')
    .addOption(out())
    .addHelpText('after', '\nExample:\n  npx course class history ada --out results')
    .action(async (learner, options) =>
      (await import('../commands/class/class-history.ts')).classHistory(learner, options),
    );
  course
    .command('comment <learner> [exercise] [line] [text]')
    .usage('[options] <learner> [<exercise> <line>] <text>')
    .helpGroup(classGroups.byHand)
    .description('comment a line, or the whole work (none takes it back)')
    .addOption(out())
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
  course.commandsGroup(groups.other).helpCommand(true);
}
