import { join } from 'node:path';
import type { Exercise } from '../exercises/catalog.ts';
import { writeSolutions } from './learner-files.ts';
import { measureInTurn, median, runToEnd } from './measure.ts';
import { judging, plainVitest } from './plain-vitest.ts';
import { ProcessGroup } from './processor-time.ts';
import { processorRow, type Row, skipRow } from './row.ts';
import { WatchingCommand } from './watching-command.ts';

const saves = 15;

/** From a save to the verdict, where the course and vitest both watch a file of their own. */
export async function warmRows(course: string, folder: string, exercise: Exercise): Promise<Row[]> {
  const groups = [ProcessGroup.open(), ProcessGroup.open()] as const;
  const [ourGroup, theirGroup] = groups;
  try {
    if (!ourGroup || !theirGroup) return skipRow('warm', 'a control group (Linux, as root)');
    const [workspace, plain] = [join(folder, 'my-cluster'), join(folder, 'plain')];
    runToEnd(process.execPath, [course, 'init', workspace]);
    for (const dir of [workspace, plain]) writeSolutions(dir, [exercise], 'bench');

    const grade = ['grade', exercise.id, '--sandbox', 'required', '--workspace', workspace];
    // A watch would go on after a grading that could not be done, and that would be quick.
    runToEnd(process.execPath, [course, ...grade]);
    const ours = new WatchingCommand(ourGroup, 'Ctrl+C to stop', [
      process.execPath,
      course,
      ...grade,
      '--watch',
    ]);
    const watch = ['npx', ...plainVitest('watch', exercise)];
    const theirs = new WatchingCommand(theirGroup, 'for file changes', watch, judging(plain));
    await Promise.all([ours.settle(), theirs.settle()]);
    const seconds = await measureInTurn(saves, {
      ours: () => ours.judgeSave(join(workspace, exercise.file)),
      theirs: () => theirs.judgeSave(join(plain, exercise.file)),
    });
    const [own, other] = [median(seconds.ours), median(seconds.theirs)];
    return [processorRow('save to verdict, warm', own, "vitest's warm re-run", other, 0.2)];
  } finally {
    for (const group of groups) group?.close();
  }
}
