import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Exercise } from '../exercises/catalog.ts';
import { type CpuMeter, findCpuMeters } from './cpu-time.ts';
import { measureInterleaved, median } from './measure.ts';
import { createCpuRow, type Row, skipRow } from './row.ts';
import { writeSolutions } from './write-solutions.ts';

const classSizes = [120, 1200];
const teamSize = 3;
const rounds = 3;
/** The uploads share this many distinct solutions, so every class has the same files to grade. */
const distinctSolutions = 40;
const cpuMeterRequirement = 'a cgroup (Linux, as root) or perf';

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
  if (!measureCpu) return yield* skipRow('changes', cpuMeterRequirement);
  for (const size of classSizes) {
    const week = createWeek({ course, folder, exercises, measureCpu, size, hasTeams: false });
    week.grade();
    const { comment, regrade, report } = await measureInterleaved(rounds, {
      comment: week.comment,
      regrade: week.regrade,
      report: week.report,
    });
    const peer = ['class report, all pages', median(report)] as const;
    yield createCpuRow(`class comment, ${size} learners`, median(comment), ...peer);
    yield createCpuRow(`class grade, one new file, ${size} learners`, median(regrade), ...peer);
  }
}

/** Measures a class in which each team uploads once, against as many learners who work alone. */
export async function* benchTeams(
  course: string,
  folder: string,
  exercises: readonly Exercise[],
): AsyncGenerator<Row> {
  const [measureCpu] = findCpuMeters();
  if (!measureCpu) return yield* skipRow('teams', cpuMeterRequirement);
  for (const size of classSizes) {
    const options = { course, folder, exercises, measureCpu, size };
    const teams = createWeek({ ...options, hasTeams: true });
    const alone = createWeek({ ...options, hasTeams: false });
    const compare = async (name: string, action: keyof Week, runs: number): Promise<Row> => {
      const samples = await measureInterleaved(runs, {
        teams: teams[action],
        alone: alone[action],
      });
      const peer = ['without teams', median(samples.alone)] as const;
      return createCpuRow(`${name}, ${size} learners in teams`, median(samples.teams), ...peer);
    };
    yield await compare('first class grade', 'grade', 1);
    yield await compare('class grade, one new file', 'regrade', rounds);
    yield await compare('class comment', 'comment', rounds);
  }
}

interface WeekOptions {
  readonly course: string;
  readonly folder: string;
  readonly exercises: readonly Exercise[];
  readonly measureCpu: CpuMeter;
  /** The number of learners. */
  readonly size: number;
  readonly hasTeams: boolean;
}

/** What a teacher does with a class. Each action returns its CPU seconds. */
type Week = Record<'grade' | 'regrade' | 'comment' | 'report', () => number>;

function createWeek({ course, folder, exercises, measureCpu, size, hasTeams }: WeekOptions): Week {
  const dir = mkdtempSync(join(folder, 'week-'));
  const uploads = join(dir, 'in');
  const out = join(dir, 'out');
  writeUploads(uploads, exercises, hasTeams ? size / teamSize : size);
  const teamArgs = hasTeams ? ['--roster', writeRoster(dir, size), '--groups', 'teams'] : [];
  const run = (...args: string[]) =>
    measureCpu(process.execPath, [course, 'class', ...args, '--out', out]);
  const grade = () => run('grade', uploads, ...teamArgs);
  let turn = 0;
  return {
    grade,
    regrade() {
      writeSolutions(join(uploads, 'learner-0'), exercises.slice(0, 1), `turn ${++turn}`);
      return grade();
    },
    comment: () =>
      run('comment', hasTeams ? 'team-1' : 'learner-1', exercises[0]!.id, '1', `Turn ${++turn}`),
    report() {
      rmSync(join(out, 'feedback'), { recursive: true });
      return run('report');
    },
  };
}

function writeUploads(dir: string, exercises: readonly Exercise[], count: number): void {
  for (let i = 0; i < count; i++)
    writeSolutions(join(dir, `learner-${i}`), exercises, `solution ${i % distinctSolutions}`);
  const assignment = { exercises: exercises.map(({ id }) => id) };
  writeFileSync(join(dir, 'assignment.json'), JSON.stringify(assignment));
}

/** The first third of the learners, who have the uploads, are all in different teams. */
function writeRoster(dir: string, size: number): string {
  const path = join(dir, 'roster.csv');
  const rows = Array.from({ length: size }, (_, i) => `learner-${i},team-${i % (size / teamSize)}`);
  writeFileSync(path, ['id,team', ...rows].join('\n'));
  return path;
}
