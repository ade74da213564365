import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Exercise } from '../exercises/catalog.ts';
import { findCpuMeters } from './cpu-time.ts';
import { measureInterleaved, median, runSync } from './measure.ts';
import { createCpuRow, type Row, skipRow } from './row.ts';
import { writeSolutions } from './write-solutions.ts';

const classSizes = [120, 1200];
const rounds = 3;
/**
 * The learners share this many distinct solutions, which keeps the initial grading short. It isn't
 * part of the measurement.
 */
const distinctSolutions = 40;

/**
 * Measures incremental updates (saving a comment, and `class grade` with one new file) against a
 * report that rewrites every page.
 */
export async function* benchIncrementalChanges(
  course: string,
  folder: string,
  exercises: readonly Exercise[],
): AsyncGenerator<Row> {
  const [measureCpu] = findCpuMeters();
  if (!measureCpu) return yield* skipRow('changes', 'a cgroup (Linux, as root) or perf');
  for (const size of classSizes) {
    const dir = join(folder, `in-${size}`);
    const out = join(folder, `out-${size}`);
    const command = (...args: string[]) => [course, 'class', ...args, '--out', out];
    const measure = (...args: string[]) => measureCpu(process.execPath, command(...args));
    writeClass(dir, exercises, size);
    runSync(process.execPath, command('grade', dir));
    let round = 0;
    const { comment, grade, report } = await measureInterleaved(rounds, {
      comment: () => measure('comment', 'learner-1', exercises[0]!.id, '1', `Turn ${++round}`),
      grade: () => {
        writeSolutions(join(dir, 'learner-0'), exercises.slice(0, 1), `turn ${round}`);
        return measure('grade', dir);
      },
      report: () => {
        rmSync(join(out, 'feedback'), { recursive: true });
        return measure('report');
      },
    });
    const peer = ['class report, all pages', median(report)] as const;
    yield createCpuRow(`class comment, ${size} learners`, median(comment), ...peer);
    yield createCpuRow(`class grade, one new file, ${size} learners`, median(grade), ...peer);
  }
}

function writeClass(dir: string, exercises: readonly Exercise[], size: number): void {
  for (let i = 0; i < size; i++)
    writeSolutions(join(dir, `learner-${i}`), exercises, `solution ${i % distinctSolutions}`);
  const assignment = { exercises: exercises.map(({ id }) => id) };
  writeFileSync(join(dir, 'assignment.json'), JSON.stringify(assignment));
}
