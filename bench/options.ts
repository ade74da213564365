import { Command, InvalidArgumentError, Option } from 'commander';

/** The groups of benchmark rows, in the order they run, with their help text. */
export const rowGroups = {
  memory: 'memory of a grader after many gradings, beside after few',
  workspace: 'all exercises of a workspace, beside npx vitest run of all suites',
  class: 'a class with all exercises, beside npx vitest run of all suites for each learner',
  workers: 'a class graded by two workers with a database, beside two lanes of one process',
  changes: 'a comment and a new file in classes of 120 and 1,200, beside a report of all pages',
  cold: 'one exercise, the course started anew, beside npx vitest run of its suite',
  warm: "one exercise from save to verdict, beside vitest's warm re-run",
  saves: 'the slowest save and its first failure, beside the save of the median exercise',
  list: 'course list, beside node that does nothing',
  terminal: 'the terminal UI: its first picture, a key, doing nothing',
  cluster: 'the live cluster: its start, a Pod, lists of Pods',
  flood: 'quiet clients and leases in a flood of lists, beside a first-come queue',
  install: 'size and number of packages of a production install',
} as const;

export type RowGroup = keyof typeof rowGroups;

/** The command-line options of `npm run bench`. */
export interface BenchOptions {
  readonly rows: readonly RowGroup[];
  readonly exercise: string;
  readonly gradings: number;
  readonly learners: number;
  /** How long to leave the terminal UI idle, in seconds. */
  readonly idle: number;
  /** The timeout for each row. */
  readonly minutes: number;
  readonly json?: boolean;
}

/**
 * Parses the command-line arguments. `exercises` lists the ids that `--exercise` accepts. Throws a
 * CommanderError after printing a usage error or the help (for which `exitCode` is 0).
 */
export function parseBenchOptions(
  args: readonly string[],
  exercises: readonly string[],
): BenchOptions {
  return createBenchCommand(exercises).parse(args, { from: 'user' }).opts<BenchOptions>();
}

function createBenchCommand(exercises: readonly string[]): Command {
  return new Command('npm run bench --')
    .description('Measures the course beside its peers, in turn, on this machine.')
    .addOption(createRowsOption())
    .option(
      '--exercise <id>',
      'the exercise of the rows memory, cold and warm',
      createExerciseParser(exercises),
      'etcd/mvcc-store',
    )
    .option('--gradings <count>', 'gradings of the row memory', parsePositiveInteger, 5000)
    .option(
      '--learners <count>',
      'learners of the rows class and workers',
      parsePositiveInteger,
      10,
    )
    .option('--idle <seconds>', 'how long the terminal UI does nothing', parsePositiveInteger, 60)
    .option(
      '--minutes <count>',
      'how long each row can take before it is ended',
      parsePositiveInteger,
      30,
    )
    .option('--json', 'print the figures as JSON')
    .helpOption('-h, --help', 'print this and measure nothing')
    .showHelpAfterError('npm run bench -- --help lists rows and options.')
    .allowExcessArguments(false)
    .addHelpText('after', `\nRows:\n${formatRowGroups()}`)
    .exitOverride();
}

function createRowsOption(): Option {
  return new Option('--rows <names>', 'only these rows, with commas between')
    .argParser(parseRowGroups)
    .default(listRowGroups(), 'all');
}

function listRowGroups(): RowGroup[] {
  return Object.keys(rowGroups) as RowGroup[];
}

function formatRowGroups(): string {
  return Object.entries(rowGroups)
    .map(([name, description]) => `  ${name.padEnd(20)} ${description}`)
    .join('\n');
}

function parseRowGroups(text: string): RowGroup[] {
  const names = text.split(',').map((name) => name.trim());
  const unknown = names.filter((name) => !Object.hasOwn(rowGroups, name));
  if (unknown.length > 0)
    throw new InvalidArgumentError(
      `There is no row "${unknown.join('", "')}". Rows: ${listRowGroups().join(', ')}.`,
    );
  return names as RowGroup[];
}

function createExerciseParser(known: readonly string[]): (text: string) => string {
  return (text) => {
    if (known.includes(text)) return text;
    throw new InvalidArgumentError('There is no such exercise; course list names all.');
  };
}

function parsePositiveInteger(text: string): number {
  const number = Number(text);
  if (Number.isSafeInteger(number) && number > 0) return number;
  throw new InvalidArgumentError('Give a whole number from 1 on.');
}
