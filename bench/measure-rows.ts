// Runs as a child process: measures one row group and sends each row to the parent as soon as it's
// ready.
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Exercise, readCatalog } from '../exercises/catalog.ts';
import { coursePath } from '../exercises/course-path.ts';
import { courseRoot, openGrader } from '../grader/index.ts';
import { benchIncrementalChanges, benchTeams } from './change-rows.ts';
import { benchCluster } from './cluster-rows.ts';
import { benchConnections } from './connection-rows.ts';
import { benchFlood } from './flood-rows.ts';
import { benchClassGrading, benchColdGrading, benchWorkspaceGrading } from './grading-rows.ts';
import { benchImages } from './image-rows.ts';
import { benchInstall } from './install-rows.ts';
import { copyWithoutTypeScript, installCourse } from './installed-course.ts';
import { benchList } from './list-rows.ts';
import { timeRuns } from './measure.ts';
import type { BenchOptions, RowGroup } from './options.ts';
import { benchClassProject, benchProject } from './project-rows.ts';
import { benchRecap } from './recap-rows.ts';
import { reportWaitingFor } from './report-waiting-for.ts';
import type { Row } from './row.ts';
import { benchSaves } from './save-rows.ts';
import { benchTerminal } from './terminal-rows.ts';
import { benchWarmGrading } from './warm-rows.ts';
import { benchWorkers } from './worker-rows.ts';
import { benchWrites } from './write-rows.ts';
import { writeSolutions } from './write-solutions.ts';

type Benchmark = () => AsyncIterable<Row> | Promise<Iterable<Row>>;

const [, , group, options] = process.argv;
const { exercise: id, gradings, learners, idle }: BenchOptions = JSON.parse(options!);
const catalog = readCatalog(courseRoot);
const exercise = catalog.find((known) => known.id === id)!;
// The first week of `class plan` has four exercises.
const weekIds = coursePath.core.slice(0, 3).flatMap(({ exercises }) => exercises);
const week = catalog.filter((known) => weekIds.includes(known.id));
const weekLearners = 30;
const folder = mkdtempSync(join(tmpdir(), 'course bench '));
// All groups inherit the same temporary directory from the parent, so they share one installation.
const installed = installCourse(join(tmpdir(), 'installed'));
const programWithoutTypeScript = (): string => copyWithoutTypeScript(installed, folder).program;
const benchmarks: Record<RowGroup, Benchmark> = {
  memory: () => benchMemory(exercise),
  workspace: () => benchWorkspaceGrading(programWithoutTypeScript(), folder, catalog),
  class: () => benchClassGrading(programWithoutTypeScript(), folder, catalog, learners),
  week: () => benchClassGrading(programWithoutTypeScript(), folder, week, weekLearners),
  workers: () => benchWorkers(installed.program, folder, catalog, learners),
  changes: () => benchIncrementalChanges(installed.program, folder, catalog.slice(0, 3)),
  teams: () => benchTeams(installed.program, folder, catalog.slice(0, 3)),
  cold: () => benchColdGrading(programWithoutTypeScript(), folder, exercise),
  warm: () => benchWarmGrading(programWithoutTypeScript(), folder, exercise),
  saves: () => benchSaves(programWithoutTypeScript(), folder, catalog),
  list: () => benchList(installed.program, folder, catalog),
  terminal: () => benchTerminal(installed.program, folder, exercise, idle),
  recap: () => benchRecap(installed.program, folder, catalog),
  cluster: benchCluster,
  writes: benchWrites,
  connections: benchConnections,
  images: () => benchImages(installed.program, folder),
  flood: benchFlood,
  project: () => benchProject(installed.program, folder),
  'class-project': () => benchClassProject(folder),
  install: () => benchInstall(installed),
};
for await (const row of await benchmarks[group as RowGroup]()) process.send!({ row });
reportWaitingFor('its own process to exit');

async function benchMemory(exercise: Exercise): Promise<Row[]> {
  writeSolutions(folder, [exercise], 'bench');
  const grader = await openGrader();
  const warmupRuns = Math.min(200, gradings);
  reportWaitingFor(`${gradings} gradings of ${exercise.id}`);
  await timeRuns(warmupRuns, () => grader.grade({ exercise, root: folder }));
  const early = getRssMiB();
  await timeRuns(gradings - warmupRuns, () => grader.grade({ exercise, root: folder }));
  const late = getRssMiB();
  await grader.close();
  const met = late <= 200 && late <= early * 1.25;
  const row = {
    name: `memory after ${gradings} gradings`,
    ours: late,
    peer: `after ${warmupRuns}`,
    theirs: early,
    unit: 'MiB',
    target: '<= 200 MiB, flat',
    met,
  };
  return [row];
}

function getRssMiB(): number {
  return process.memoryUsage.rss() / 2 ** 20;
}
