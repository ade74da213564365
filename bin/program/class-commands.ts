import { type Command, Option } from 'commander';
import { exportFormats } from '../../classroom/index.ts';
import type { SetExitCode } from '../exit-code.ts';
import { addFillOptions } from './fill-options.ts';
import { classGroups, groups } from './help-groups.ts';
import { answer, collect, percent, positive, wholeNumber } from './read-values.ts';
import { addTermCommand } from './term-command.ts';

const out = () => new Option('--out <dir>', "the class's output folder").makeOptionMandatory();

/** Also from the environment, so that no password stands in a list of processes. */
const database = (what: string) =>
  new Option('--database <address>', `${what}: postgres://USER@HOST/NAME`).env('COURSE_DATABASE');
const sandbox = () =>
  new Option('--sandbox <how>', 'required: bubblewrap only; auto: the best available sandbox')
    .choices(['required', 'auto'])
    .default('required');

/** `course class`: for teachers. */
export function addClassCommands(program: Command, endWith: SetExitCode): void {
  const course = program
    .command('class')
    .helpGroup(groups.school)
    .description('for teachers: grade a whole class');
  course
    .command('grade [submissions]')
    .helpGroup(classGroups.grade)
    .description('grade a download or a folder; settings are remembered for the next run')
    .addOption(out())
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
        "whether the roster's groups share their work (teams) or not; remembered",
      ).choices(['teams', 'sections']),
    )
    .option(
      '--answer <subject=meaning>',
      'answer a question about a column or a kind of file; remembered',
      answer,
    )
    .option('--forget <subject>', 'forget an earlier answer', collect)
    .option('--jobs <n>', 'parallel grading jobs (default: one per core)', positive)
    .addOption(database('store the class in PostgreSQL so that other computers can help grade'))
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
    .description('run a worker that grades the classes in a database until none are left')
    .addOption(database('the database with the classes').makeOptionMandatory())
    .option('--jobs <n>', 'parallel grading jobs (default: one per core)', positive)
    .option('--assignment <json>', "the class's assignment, if it has custom tests")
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
    .description('comment on code and adjust points in your browser')
    .addOption(out())
    .option('--port <n>', 'local port to listen on; 0 picks a free one', wholeNumber, 0)
    .option('--no-browser', 'print the link without opening a browser')
    .addHelpText('after', '\nExample:\n  npx course class mark --out results')
    .action(async (options) =>
      (await import('../commands/class/class-mark.ts')).classMark(options),
    );
  course
    .command('plan')
    .helpGroup(classGroups.grade)
    .description('show a twelve-week plan; with --start, write its assignments')
    .option(
      '--start <date>',
      "the first day of week 1; each assignment is due on its week's last day",
    )
    .option('--skip <date>', 'skip the week that contains this date; repeatable', collect)
    .option('--time-zone <name>', "such as Europe/Berlin (default: this computer's time zone)")
    .option('--late <percent>', 'penalty per day late (default: none)', percent)
    .addOption(
      new Option('--count <what>', 'what earns points (default: tests)').choices([
        'tests',
        'steps',
        'exercises',
      ]),
    )
    .option('--out <dir>', 'output folder (default: assignments)')
    .option('--force', 'overwrite existing files whose content differs')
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
      'print a copy of an assignment for students, without the excused list or the path to your tests',
    )
    .addHelpText(
      'after',
      '\nExample:\n  npx course class assignment week-1.json > for-students/assignment.json',
    )
    .action(async (path) =>
      (await import('../commands/class/class-assignment.ts')).classAssignment(path),
    );
  course
    .command('status')
    .helpGroup(classGroups.database)
    .description('show grading progress and active workers for the classes in a database')
    .addOption(database('the database with the classes').makeOptionMandatory())
    .option('--json', 'print JSON')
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
    .description('delete a class and all its student data from a database')
    .addOption(database('the database with the class').makeOptionMandatory())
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
    .description("regenerate the class report and each student's feedback")
    .addOption(out())
    .addHelpText('after', '\nExample:\n  npx course class report --out results')
    .action(async (options) =>
      (await import('../commands/class/class-report.ts')).classReport(options),
    );
  const exporting = course
    .command('export')
    .helpGroup(classGroups.results)
    .description('export grades or feedback for another system')
    .addOption(out())
    .addOption(new Option('--format <form>', 'output format').choices(exportFormats));
  addFillOptions(exporting)
    .option('--zeros', "count submissions that couldn't be graded as 0")
    .option('--learner <id>', 'export only this student')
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
    .description('find similar submissions; requires the @dodona/dolos-lib package')
    .addOption(out())
    .option('--least <percent>', 'list pairs that are at least this similar', percent, 70)
    .addHelpText('after', '\nExample:\n  npx course class similar --out results --least 80')
    .action(async (options) =>
      (await import('../commands/class/class-similar.ts')).classSimilar(options),
    );
  course
    .command('override <student> <exercise> <points>')
    .helpGroup(classGroups.byHand)
    .description('set points manually (none removes the override); survives regrading')
    .addOption(out())
    .requiredOption('--reason <text>', 'the reason, shown to the student')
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
    .action(async (learner, exercise, points, options) =>
      (await import('../commands/class/class-override.ts')).classOverride(
        learner,
        exercise,
        points,
        options,
      ),
    );
  course
    .command('excuse <student>')
    .helpGroup(classGroups.byHand)
    .description('excuse a student, who then gets no grade; survives regrading')
    .addOption(out())
    .option('--reason <text>', 'the reason, visible only to you', '')
    .option('--undo', 'restore the grade, even if the roster or assignment excuses the student')
    .addHelpText('after', '\nExample:\n  npx course class excuse ada --out results --reason "ill"')
    .action(async (learner, options) =>
      (await import('../commands/class/class-excuse.ts')).classExcuse(learner, options),
    );
  course
    .command('extend <student> <time>')
    .helpGroup(classGroups.byHand)
    .description('grant an extension: 48h, 2d or a date (none removes it); survives regrading')
    .addOption(out())
    .option('--reason <text>', 'the reason, visible only to you', '')
    .addHelpText('after', '\nExample:\n  npx course class extend ada 2d --out results')
    .action(async (learner, time, options) =>
      (await import('../commands/class/class-extend.ts')).classExtend(learner, time, options),
    );
  course
    .command('attempt <student> <number>')
    .helpGroup(classGroups.byHand)
    .description(
      "choose which attempt counts (none follows the assignment's rule); survives regrading",
    )
    .addOption(out())
    .option('--reason <text>', 'the reason, visible only to you', '')
    .addHelpText('after', '\nExample:\n  npx course class attempt ada 1 --out results')
    .action(async (learner, number, options) =>
      (await import('../commands/class/class-attempt.ts')).classAttempt(learner, number, options),
    );
  course
    .command('history [student]')
    .helpGroup(classGroups.byHand)
    .description('list manual grade changes, who made them, and when')
    .addOption(out())
    .addHelpText('after', '\nExample:\n  npx course class history ada --out results')
    .action(async (learner, options) =>
      (await import('../commands/class/class-history.ts')).classHistory(learner, options),
    );
  course
    .command('comment <student> [exercise] [line] [text]')
    .usage('[options] <student> [<exercise> <line>] <text>')
    .helpGroup(classGroups.byHand)
    .description('comment on a line or on the whole submission (none removes the comment)')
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
