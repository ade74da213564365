import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { Exercise } from '../exercises/catalog.ts';
import { findCpuMeters } from './cpu-time.ts';
import { measureInterleaved, median, runSync } from './measure.ts';
import { parallelVitestArgs, plainVitestArgs, submissionEnv } from './plain-vitest.ts';
import { createCpuRow, type Row, skipRow } from './row.ts';
import { writeAcceptedSolutions, writeSolutions } from './write-solutions.ts';

const workspaceRounds = 3;
const exerciseRounds = 7;
const cpuMeterRequirement = 'a cgroup (Linux, as root) or perf';

/** Compares grading all exercises in a workspace with one vitest run of the same suites. */
export async function benchWorkspaceGrading(
  course: string,
  folder: string,
  catalog: readonly Exercise[],
): Promise<Row[]> {
  const [measureCpu] = findCpuMeters();
  if (!measureCpu) return skipRow('workspace', cpuMeterRequirement);
  const workspace = createSolvedWorkspace(course, folder, catalog);
  const { ours, theirs } = await measureInterleaved(workspaceRounds, {
    ours: () => measureCpu(process.execPath, [course, 'grade', '--all', ...sandboxArgs(workspace)]),
    theirs: () => measureCpu('npx', plainVitestArgs('run', catalog), submissionEnv(workspace)),
  });
  const name = `grade --all, ${catalog.length} exercises`;
  return [createCpuRow(name, median(ours), 'npx vitest run', median(theirs))];
}

/** Compares grading one exercise from a cold start with a vitest run of its suite. */
export async function benchColdGrading(
  course: string,
  folder: string,
  exercise: Exercise,
): Promise<Row[]> {
  const [measureCpu] = findCpuMeters();
  if (!measureCpu) return skipRow('cold', cpuMeterRequirement);
  const workspace = createSolvedWorkspace(course, folder, [exercise]);
  const { ours, theirs } = await measureInterleaved(exerciseRounds, {
    ours: () =>
      measureCpu(process.execPath, [course, 'grade', exercise.id, ...sandboxArgs(workspace)]),
    theirs: () => measureCpu('npx', plainVitestArgs('run', [exercise]), submissionEnv(workspace)),
  });
  return [createCpuRow('grade one, cold', median(ours), 'npx vitest run', median(theirs), 0.2)];
}

/**
 * Compares grading a class whose learners solved these exercises with one vitest run of their
 * suites per learner. Both sides keep every CPU busy, because processes on sibling hyperthreads slow each
 * other down. The vitest figure is extrapolated from a few runs before and after ours.
 */
export async function benchClassGrading(
  course: string,
  folder: string,
  exercises: readonly Exercise[],
  learners: number,
): Promise<Row[]> {
  const [measureCpu] = findCpuMeters();
  if (!measureCpu) return skipRow('class', cpuMeterRequirement);
  const submissions = join(folder, 'in');
  const learnerDir = (i: number) => join(submissions, `learner-${i}`);
  for (let i = 0; i < learners; i++) writeAcceptedSolutions(learnerDir(i), exercises, i);
  const assignment = join(folder, 'assignment.json');
  writeFileSync(assignment, JSON.stringify({ exercises: exercises.map(({ id }) => id) }));
  const concurrency = Math.min(availableParallelism(), learners);
  const sampledDirs = Array.from({ length: concurrency }, (_, i) => learnerDir(i));
  const measureVitest = () =>
    measureCpu('sh', parallelVitestArgs(sampledDirs, exercises)) / concurrency;
  const gradeArgs = ['class', 'grade', submissions, '--out', join(folder, 'out')];

  const before = measureVitest();
  const ours = measureCpu(process.execPath, [course, ...gradeArgs, '--assignment', assignment]);
  const theirs = (learners * (before + measureVitest())) / 2;
  const name = `class grade, ${learners} × ${exercises.length} exercises`;
  return [createCpuRow(name, ours, 'npx vitest run each', theirs)];
}

/** Creates a workspace with these exercises solved and returns its path. */
export function createSolvedWorkspace(
  course: string,
  folder: string,
  exercises: readonly Exercise[],
): string {
  const workspace = join(folder, 'my-cluster');
  runSync(process.execPath, [course, 'init', workspace]);
  writeSolutions(workspace, exercises, 'bench');
  return workspace;
}

function sandboxArgs(workspace: string): string[] {
  return ['--sandbox', 'required', '--workspace', workspace];
}
