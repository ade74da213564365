// The entry point of `npm run bench`, which compares the course with baselines such as plain
// vitest.
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { cpus, tmpdir, totalmem } from 'node:os';
import { join } from 'node:path';
import { CommanderError } from 'commander';
import { readCatalog } from '../exercises/catalog.ts';
import { courseRoot } from '../grader/index.ts';
import { findMissingPrerequisite } from './find-missing-prerequisite.ts';
import { formatBenchRow } from './format-bench-row.ts';
import { measureGroups } from './measure-groups.ts';
import { type BenchOptions, parseBenchOptions } from './options.ts';

const options = readOptions();
const missing = await findMissingPrerequisite(options.rows);
if (missing) exitWithMissing(missing);

const folder = mkdtempSync(join(tmpdir(), 'course-bench-'));
// Servers and sandboxes run as other users, and need access to their files in this directory.
chmodSync(folder, 0o755);
process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
  process.once(signal, () => process.exit(1));

const machine = {
  cpu: cpus()[0]?.model ?? 'unknown',
  cores: cpus().length,
  memoryGiB: Math.round(totalmem() / 2 ** 30),
  node: process.version,
  exercise: options.exercise,
};
if (!options.json)
  console.log(
    `${machine.cpu}, ${machine.cores} cores, ${machine.memoryGiB} GiB, node ${machine.node}, ${machine.exercise}; medians of alternating runs; cpu is CPU time, including child processes\n`,
  );
const { rows, unmeasured } = await measureGroups(
  join(import.meta.dirname, 'measure-rows.js'),
  { ...options, folder },
  (row) => options.json || console.log(formatBenchRow(row)),
);
if (options.json) {
  const withRatios = rows.map((row) => ({ ...row, ratio: row.ours / row.theirs }));
  console.log(JSON.stringify({ machine, rows: withRatios, unmeasured }, null, 2));
}
process.exitCode = unmeasured.length > 0 ? 1 : 0;

function exitWithMissing(missing: string): never {
  console.error(`npm run bench needs ${missing}`);
  process.exit(2);
}

/** Parses the command line. Exits after `--help` or a usage error. */
function readOptions(): BenchOptions {
  try {
    return parseBenchOptions(
      process.argv.slice(2),
      readCatalog(courseRoot).map(({ id }) => id),
    );
  } catch (error) {
    if (error instanceof CommanderError) process.exit(error.exitCode === 0 ? 0 : 2);
    throw error;
  }
}
