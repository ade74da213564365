import { Command, InvalidArgumentError, Option } from 'commander';

/** The groups of benchmark rows, in the order they run, with their help text. */
export const rowGroups = {
  memory: "a grader's memory after many gradings vs. after a few",
  workspace: 'grading a whole workspace vs. npx vitest run on all suites',
  class: 'grading a class on all exercises vs. npx vitest run for each learner',
  week: 'grading an ordinary week of four exercises for 30 learners vs. the same',
  workers: 'grading a class with two database workers vs. locally with --jobs 2',
  changes: 'a comment and a new file in classes of 120 and 1,200 vs. a full report',
  teams: 'grading and a comment in such classes with teams of three vs. without teams',
  cold: 'grading one exercise from a cold start vs. npx vitest run on its suite',
  warm: "one exercise from save to verdict vs. vitest's warm re-run",
  saves: "the slowest save and its first failure vs. the median exercise's save",
  list: 'course list vs. an empty Node process',
  terminal: 'the terminal UI: first frame, key latency and idle CPU usage',
  recap: "a launch that asks the day's question vs. one without any progress",
  cluster: 'the live cluster: startup, Pod startup and Pod list throughput',
  writes: "the apiserver's creates, applies and status writes vs. copying the object as JSON",
  connections: 'connections to a Service, alone and 200 at once, vs. a plain Node server',
  images: 'real images: loading vs. podman load, Pod startup, memory and disk',
  flood: 'quiet clients and leases in a flood of lists vs. a first-come queue',
  project: "checking the final project's model solution vs. loading its client library",
  'class-project': 'grading that solution for a class, in a sandbox, vs. loading its client',
  install: 'size and package count of a production install',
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
  return createBenchCommand(exercises).parse(args, { from: 'user' }).opts();
}

function createBenchCommand(exercises: readonly string[]) {
  return new Command('npm run bench --')
    .description(
      'Benchmarks the course against baselines on this machine, alternating between them.',
    )
    .addOption(createRowsOption())
    .option(
      '--exercise <id>',
      'exercise for the memory, cold and warm rows',
      createExerciseParser(exercises),
      'etcd/mvcc-store',
    )
    .option(
      '--gradings <count>',
      'number of gradings for the memory row',
      parsePositiveInteger,
      5000,
    )
    .option(
      '--learners <count>',
      'number of learners for the class and workers rows',
      parsePositiveInteger,
      10,
    )
    .option('--idle <seconds>', 'how long to leave the terminal UI idle', parsePositiveInteger, 60)
    .option('--minutes <count>', 'timeout for each row', parsePositiveInteger, 30)
    .option('--json', 'print the results as JSON')
    .helpOption('-h, --help', 'show this help')
    .showHelpAfterError('Run npm run bench -- --help to list the rows and options.')
    .allowExcessArguments(false)
    .addHelpText('after', `\nRows:\n${formatRowGroups()}`)
    .exitOverride();
}

function createRowsOption() {
  return new Option('--rows <names>', 'comma-separated rows to run')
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
      `Unknown row "${unknown.join('", "')}". Rows: ${listRowGroups().join(', ')}.`,
    );
  return names as RowGroup[];
}

function createExerciseParser(known: readonly string[]): (text: string) => string {
  return (text) => {
    if (known.includes(text)) return text;
    throw new InvalidArgumentError('Unknown exercise. Run npx course list to see the ids.');
  };
}

function parsePositiveInteger(text: string): number {
  const number = Number(text);
  if (Number.isSafeInteger(number) && number > 0) return number;
  throw new InvalidArgumentError('Expected a positive integer.');
}
