import { loadReferences } from '../../../cluster/client/load-references.ts';
import { openCourseServer } from '../course-server.ts';
import { CachedApiserver } from './cached-apiserver.ts';
import { findMismatch, type Mismatch } from './compare.ts';
import { generateSequence } from './generate.ts';
import { writeRecording } from './recording.ts';
import { type Failure, formatGroup, formatMismatch, groupFailures } from './report.ts';
import { prepareServer } from './run-sequence.ts';
import type { Sequence } from './sequence.ts';
import { shrink } from './shrink.ts';

interface Options {
  /** Compares the real server with itself. */
  readonly self?: boolean;
  readonly shrink?: boolean;
  /** The name under which to record the shrunk failure. */
  readonly keep?: string;
  /** How many groups get an example. */
  readonly most: string;
}

type Compare = (sequence: Sequence) => Promise<Mismatch | undefined>;

/** Runs `npm run oracle -- --writes SEEDS`. See test/README.md for the options. */
export async function compareWrites(seedList: string, options: Options): Promise<void> {
  const seeds = parseSeeds(seedList);
  if (options.keep && seeds.length > 1)
    throw new Error(
      `--keep records one failure, so give --writes one seed instead of ${seedList}.`,
    );
  await using real = new CachedApiserver();
  const runOurs = options.self
    ? (sequence: Sequence) => real.runUncached(sequence)
    : await prepareServer(openCourseServer(await loadReferences()));
  const compare: Compare = async (sequence) =>
    findMismatch(sequence, await real.run(sequence), await runOurs(sequence));
  const failures = await findFailures(seeds, compare);
  const groups = groupFailures(failures);
  const examples = await Promise.all(
    groups
      .slice(0, Number(options.most))
      .map(([first]) => (options.shrink || options.keep ? shrinkFailure(first!, compare) : first!)),
  );
  for (const [index, group] of groups.entries()) {
    const example = examples[index];
    console.log(formatGroup(group));
    if (example) console.log(`${formatMismatch(example.sequence, example.mismatch)}\n`);
  }
  if (options.keep) {
    const sequence = examples[0]?.sequence;
    if (!sequence) throw new Error(`Seed ${seedList} doesn't fail, so there's nothing to keep.`);
    writeRecording(options.keep, { sequence, outcomes: await real.run(sequence) });
  }
  console.log(`${seeds.length - failures.length} of ${seeds.length} sequences agree.`);
  process.exitCode = failures.length > 0 ? 1 : 0;
}

function parseSeeds(list: string): number[] {
  return list.split(',').flatMap((range) => {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? [];
    const length = Number(last) - Number(first) + 1;
    if (length > 0) return Array.from({ length }, (_, index) => Number(first) + index);
    throw new Error(`--writes takes seeds such as 7, 1-300 or 7,12, but got "${list}".`);
  });
}

async function findFailures(seeds: readonly number[], compare: Compare): Promise<Failure[]> {
  const results = await Promise.all(
    seeds.map(async (seed) => {
      const sequence = generateSequence(seed);
      const mismatch = await compare(sequence);
      return mismatch ? [{ seed, sequence, mismatch }] : [];
    }),
  );
  return results.flat();
}

async function shrinkFailure(failure: Failure, compare: Compare): Promise<Failure> {
  const { index, summary } = failure.mismatch;
  const start = { ...failure.sequence, writes: failure.sequence.writes.slice(0, index + 1) };
  const sequence = await shrink(start, async (each) => (await compare(each))?.summary === summary);
  return { ...failure, sequence, mismatch: (await compare(sequence)) ?? failure.mismatch };
}
