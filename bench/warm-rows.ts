import { join } from 'node:path';
import type { Exercise } from '../exercises/catalog.ts';
import { Cgroup } from '../test/support/cgroup.ts';
import { measureInterleaved, median, runSync } from './measure.ts';
import { plainVitestArgs, submissionEnv } from './plain-vitest.ts';
import { createCpuRow, type Row, skipRow } from './row.ts';
import { WatchingCommand } from './watching-command.ts';
import { writeSolutions } from './write-solutions.ts';

const saveCount = 15;

/**
 * Compares the CPU time from save to verdict in the course's watch mode and in vitest's. Each
 * watches its own copy of the file.
 */
export async function benchWarmGrading(
  course: string,
  folder: string,
  exercise: Exercise,
): Promise<Row[]> {
  const groups = [Cgroup.open(), Cgroup.open()] as const;
  const [ourGroup, theirGroup] = groups;
  try {
    if (!ourGroup || !theirGroup) return skipRow('warm', 'a cgroup (Linux, as root)');
    const workspace = join(folder, 'my-cluster');
    const vitestDir = join(folder, 'plain');
    runSync(process.execPath, [course, 'init', workspace]);
    for (const dir of [workspace, vitestDir]) writeSolutions(dir, [exercise], 'bench');

    const gradeArgs = ['grade', exercise.id, '--sandbox', 'required', '--workspace', workspace];
    // Fail early if grading doesn't work. Watch mode would keep going and look deceptively fast.
    runSync(process.execPath, [course, ...gradeArgs]);
    const ours = new WatchingCommand(ourGroup, 'Ctrl+C to stop', [
      process.execPath,
      course,
      ...gradeArgs,
      '--watch',
    ]);
    const vitestCommand = ['npx', ...plainVitestArgs('watch', [exercise])];
    const theirs = new WatchingCommand(
      theirGroup,
      'for file changes',
      vitestCommand,
      submissionEnv(vitestDir),
    );
    await Promise.all([ours.settle(), theirs.settle()]);
    const seconds = await measureInterleaved(saveCount, {
      ours: () => ours.measureSave(join(workspace, exercise.file)),
      theirs: () => theirs.measureSave(join(vitestDir, exercise.file)),
    });
    const ourMedian = median(seconds.ours);
    const theirMedian = median(seconds.theirs);
    return [
      createCpuRow('save to verdict, warm', ourMedian, "vitest's warm re-run", theirMedian, 0.2),
    ];
  } finally {
    for (const group of groups) group?.close();
  }
}
