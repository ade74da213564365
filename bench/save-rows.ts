import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, secretFiles } from '../exercises/catalog.ts';
import { readMutants } from '../grader/author/read-mutants.ts';
import { Cgroup } from '../test/support/cgroup.ts';
import { measureInterleaved, median, runSync } from './measure.ts';
import { createCpuRow, type Row, skipRow } from './row.ts';
import { WatchingCommand } from './watching-command.ts';
import { writeSolutions } from './write-solutions.ts';

const saveCount = 3;

type Measure = (command: WatchingCommand, file: string, exercise: Exercise) => Promise<number>;

/**
 * Measures the CPU time from save to verdict for every exercise. Reports the two slowest, and the
 * slowest one's time to first failure, against the median exercise.
 */
export async function benchSaves(
  course: string,
  folder: string,
  catalog: readonly Exercise[],
): Promise<Row[]> {
  const probe = Cgroup.open();
  if (!probe) return skipRow('saves', 'a cgroup (Linux, as root)');
  probe.close();
  const workspace = join(folder, 'my-cluster');
  runSync(process.execPath, [course, 'init', workspace]);
  writeSolutions(workspace, catalog, 'bench');
  const flags = ['--sandbox', 'required', '--workspace', workspace];

  async function measureInWatchMode(exercise: Exercise, measure: Measure): Promise<number> {
    const group = Cgroup.open()!;
    try {
      const gradeArgs = [course, 'grade', exercise.id, ...flags];
      // Fail early if grading doesn't work. Watch mode would keep going and look deceptively fast.
      runSync(process.execPath, gradeArgs);
      const argv = [process.execPath, ...gradeArgs, '--watch'];
      const command = new WatchingCommand(group, 'Ctrl+C to stop', argv);
      await command.settle();
      return await measure(command, join(workspace, exercise.file), exercise);
    } finally {
      group.close();
    }
  }

  const passes: { exercise: Exercise; seconds: number }[] = [];
  for (const exercise of catalog)
    passes.push({ exercise, seconds: await measureInWatchMode(exercise, measurePassingSave) });
  const medianSeconds = median(passes.map(({ seconds }) => seconds));
  const row = (name: string, seconds: number, maxRatio?: number) =>
    createCpuRow(name, seconds, 'the median exercise', medianSeconds, maxRatio);
  const slowest = passes.sort((a, b) => b.seconds - a.seconds).slice(0, 2);
  return [
    ...slowest.map(({ exercise, seconds }) => row(`save, ${exercise.id}`, seconds, 10)),
    row(
      'first failure of the slowest',
      await measureInWatchMode(slowest[0]!.exercise, measureFailingSave),
    ),
  ];
}

const measurePassingSave: Measure = async (command, file) =>
  median((await measureInterleaved(saveCount, { own: () => command.measureSave(file) })).own);

/**
 * Returns the median CPU time to the first verdict, sampling every fourth mutant of the exercise.
 */
const measureFailingSave: Measure = async (command, file, { answerKey }) => {
  const reference = readFileSync(join(answerKey, secretFiles.reference), 'utf8');
  const mutants = await readMutants(join(answerKey, secretFiles.mutants));
  const seconds: number[] = [];
  for (const { find, replace } of mutants.filter(
    ({ equivalent }, index) => !equivalent && index % 4 === 0,
  ))
    seconds.push(
      await command.measureFirstVerdict(
        file,
        reference.replace(find, () => replace),
      ),
    );
  return median(seconds);
};
