import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, secretFiles } from '../exercises/catalog.ts';
import { readMutants } from '../grader/author/read-mutants.ts';
import { writeSolutions } from './learner-files.ts';
import { measureInTurn, median, runToEnd } from './measure.ts';
import { ProcessGroup } from './processor-time.ts';
import { processorRow, type Row, skipRow } from './row.ts';
import { WatchingCommand } from './watching-command.ts';

const saves = 3;

type Measure = (command: WatchingCommand, file: string, exercise: Exercise) => Promise<number>;

/** From a save to the verdict, in each exercise. The two slowest, and the first failure of the slowest, stand beside the median. */
export async function saveRows(
  course: string,
  folder: string,
  catalog: readonly Exercise[],
): Promise<Row[]> {
  const probe = ProcessGroup.open();
  if (!probe) return skipRow('saves', 'a control group (Linux, as root)');
  probe.close();
  const workspace = join(folder, 'my-cluster');
  runToEnd(process.execPath, [course, 'init', workspace]);
  writeSolutions(workspace, catalog, 'bench');
  const where = ['--sandbox', 'required', '--workspace', workspace];

  async function watch(exercise: Exercise, measure: Measure): Promise<number> {
    const group = ProcessGroup.open()!;
    try {
      const grade = [course, 'grade', exercise.id, ...where];
      // A watch would go on after a grading that could not be done, and that would be quick.
      runToEnd(process.execPath, grade);
      const line = [process.execPath, ...grade, '--watch'];
      const command = new WatchingCommand(group, 'Ctrl+C to stop', line);
      await command.settle();
      return await measure(command, join(workspace, exercise.file), exercise);
    } finally {
      group.close();
    }
  }

  const passes: { exercise: Exercise; seconds: number }[] = [];
  for (const exercise of catalog) passes.push({ exercise, seconds: await watch(exercise, pass) });
  const usual = median(passes.map(({ seconds }) => seconds));
  const row = (name: string, seconds: number, most?: number) =>
    processorRow(name, seconds, 'the median exercise', usual, most);
  const slowest = passes.sort((a, b) => b.seconds - a.seconds).slice(0, 2);
  return [
    ...slowest.map(({ exercise, seconds }) => row(`save, ${exercise.id}`, seconds, 10)),
    row('first failure of the slowest', await watch(slowest[0]!.exercise, fail)),
  ];
}

const pass: Measure = async (command, file) =>
  median((await measureInTurn(saves, { own: () => command.judgeSave(file) })).own);

/** The median of every fourth mutant of the exercise. */
const fail: Measure = async (command, file, { answerKey }) => {
  const reference = readFileSync(join(answerKey, secretFiles.reference), 'utf8');
  const mutants = await readMutants(join(answerKey, secretFiles.mutants));
  const seconds: number[] = [];
  for (const { find, replace } of mutants.filter(
    ({ equivalent }, at) => !equivalent && at % 4 === 0,
  ))
    seconds.push(
      await command.hearFirstOf(
        file,
        reference.replace(find, () => replace),
      ),
    );
  return median(seconds);
};
