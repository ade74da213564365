import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { Exercise } from '../exercises/catalog.ts';
import { writeSolutions } from './learner-files.ts';
import { measureInTurn, median, runToEnd } from './measure.ts';
import { judging, plainVitest, plainVitestTogether } from './plain-vitest.ts';
import { findCounters } from './processor-time.ts';
import { processorRow, type Row, skipRow } from './row.ts';

const workspaceTurns = 3;
const exerciseTurns = 7;
const counters = 'a control group (Linux, as root) or perf';

/** All exercises of a workspace, beside one run of the same suites. */
export async function workspaceRows(
  course: string,
  folder: string,
  catalog: readonly Exercise[],
): Promise<Row[]> {
  const [count] = findCounters();
  if (!count) return skipRow('workspace', counters);
  const workspace = prepare(course, folder, catalog);
  const { ours, theirs } = await measureInTurn(workspaceTurns, {
    ours: () => count(process.execPath, [course, 'grade', '--all', ...boxedIn(workspace)]),
    theirs: () => count('npx', plainVitest('run'), judging(workspace)),
  });
  const name = `grade --all, ${catalog.length} exercises`;
  return [processorRow(name, median(ours), 'npx vitest run', median(theirs))];
}

/** One exercise, the course started anew each time, beside a run of its suite. */
export async function coldRows(course: string, folder: string, exercise: Exercise): Promise<Row[]> {
  const [count] = findCounters();
  if (!count) return skipRow('cold', counters);
  const workspace = prepare(course, folder, [exercise]);
  const { ours, theirs } = await measureInTurn(exerciseTurns, {
    ours: () => count(process.execPath, [course, 'grade', exercise.id, ...boxedIn(workspace)]),
    theirs: () => count('npx', plainVitest('run', exercise), judging(workspace)),
  });
  return [processorRow('grade one, cold', median(ours), 'npx vitest run', median(theirs), 0.2)];
}

/**
 * A class in which each learner has solved all exercises, beside a run of all suites for each of them. Both keep every processor
 * busy, because two programs on the threads of one core slow each other down. Of the peer some runs are measured, before and after.
 */
export async function classRows(
  course: string,
  folder: string,
  catalog: readonly Exercise[],
  learners: number,
): Promise<Row[]> {
  const [count] = findCounters();
  if (!count) return skipRow('class', counters);
  const submissions = join(folder, 'in');
  const learner = (i: number) => join(submissions, `learner-${i}`);
  for (let i = 0; i < learners; i++) writeSolutions(learner(i), catalog, `learner ${i}`);
  const assignment = join(folder, 'assignment.json');
  writeFileSync(assignment, JSON.stringify({ exercises: catalog.map(({ id }) => id) }));
  const together = Math.min(availableParallelism(), learners);
  const judged = Array.from({ length: together }, (_, i) => learner(i));
  const judge = () => count('sh', plainVitestTogether(judged)) / together;
  const grade = ['class', 'grade', submissions, '--out', join(folder, 'out')];

  const before = judge();
  const ours = count(process.execPath, [course, ...grade, '--assignment', assignment]);
  const theirs = (learners * (before + judge())) / 2;
  return [processorRow(`class grade, ${learners} learners`, ours, 'npx vitest run each', theirs)];
}

/** A workspace with these exercises solved. */
function prepare(course: string, folder: string, exercises: readonly Exercise[]): string {
  const workspace = join(folder, 'my-cluster');
  runToEnd(process.execPath, [course, 'init', workspace]);
  writeSolutions(workspace, exercises, 'bench');
  return workspace;
}

function boxedIn(workspace: string): string[] {
  return ['--sandbox', 'required', '--workspace', workspace];
}
