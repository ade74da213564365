import { spawnSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { CourseClass } from '../../../classroom/commands/class.ts';
import { getWorkView } from '../../../classroom/commands/marking/marking-view.ts';
import { parseAssignment } from '../../../classroom/inputs/assignment/assignment.ts';
import { getStubPath, projectExercise } from '../../../classroom/inputs/assignment/project.ts';
import { writeProject } from '../../../classroom/testing/fake-projects.ts';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { canGrade } from '../../../cluster/goals/concierge/class/testing/projects.ts';
import { builtFile } from '../../../grader/index.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { nightly } from '../../../test/support/nightly.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';
import { withClass } from './change-class.ts';

const rules = {
  exercises: { concierge: 50 },
  due: '2020-11-10T23:59Z',
  late: { percentPerDay: 10 },
};
const grade = 'grade in --assignment files/week.json';

let dir: string;
const run = (line: string) => runCourseInProcess(dir, `class ${line} --out week`.split(' '));
const view = (id: string) =>
  withClass(join(dir, 'week'), (course) => getWorkView(course, id, 'concierge'));

async function listTotals(): Promise<(number | null)[]> {
  const { learners } = JSON.parse((await run('export --format json')).out);
  return learners.map(({ total }: { total: number | null }) => total);
}

/** A record has its run's duration, so no two runs give the same one. */
function readRecord(id: string) {
  return withClass(join(dir, 'week'), async (course) => {
    const row = (await course.gradebook()).rows.find(({ learner }) => learner.id === id)!;
    return course.store.data.getRecord(row.cells[0]!.job!);
  });
}

function readFeedback(id: string): string {
  const name = readdirSync(join(dir, 'week/feedback')).find((each) => each.startsWith(id))!;
  return readFileSync(join(dir, 'week/feedback', name), 'utf8');
}

beforeEach(() => {
  dir = createTempDir('projects ');
  writeFiles(dir, { 'files/week.json': JSON.stringify({ exercises: rules.exercises }) });
});

it('holds a project without bubblewrap, even with --sandbox auto', async () => {
  writeProject(join(dir, 'in/ada'), 2);
  const args = [builtFile('course.js'), ...`class ${grade} --sandbox auto --out week`.split(' ')];
  const env = { ...process.env, PATH: '/nonexistent' };
  const { status, stdout } = spawnSync(process.execPath, args, { cwd: dir, env, encoding: 'utf8' });
  expect(stdout).toMatch(/Projects on hold:\n {2}ada:\n {4}A project only runs in bubblewrap/);
  expect(status).toBe(1);
  expect(await listTotals()).toEqual([null]);
});

it('tells a student with an untouched project only that it has no controller', async () => {
  cpSync(getStubPath(projectExercise), join(dir, 'in/ada/concierge/run'));
  await run(grade);
  expect(await listTotals()).toEqual([0]);
  expect(readFeedback('ada')).toContain('The project has no controller yet.');
  expect(readFeedback('ada')).not.toContain('course reset');
});

describe.runIf(canGrade)('class grade', () => {
  it('runs a project again once its package is there, and no other', async () => {
    writeProject(join(dir, 'in/ada'), 2);
    writeProject(join(dir, 'in/ben'), 2, 'python3 node_modules/tool.py');
    const first = await run(grade);
    expect(first.code).toBe(1);
    expect(first.out).toContain(`packages in ${join(dir, 'files/concierge')}.`);
    expect(await listTotals()).toEqual([0, null]);
    expect(readFeedback('ada')).toMatch(/What led there.*PATCH keys shop\/door-2/s);
    expect(readFeedback('ada')).toContain('A stage only runs once the earlier ones pass.');
    expect(readFeedback('ben')).not.toContain(dir);

    const record = await readRecord('ada');
    writeFiles(dir, { 'files/concierge/node_modules/tool.py': '' });
    expect((await run('grade')).code).toBe(0);
    expect(await listTotals()).toEqual([0, 0]);
    expect(await readRecord('ada')).toEqual(record);
  });

  it("keeps a result that doesn't repeat on hold, until the teacher sets points", async () => {
    writeProject(join(dir, 'in/ada'), 3);
    expect((await run(grade)).out).toContain('but passed when it was repeated');
    const record = await readRecord('ada');
    expect((await run('grade')).code).toBe(1);
    expect(await readRecord('ada')).toEqual(record);
    const { isDecided, failures } = await view('ada');
    expect([isDecided, failures[0]!.text]).toEqual([false, expect.stringContaining('`spec`')]);

    await run('override ada concierge 20 --reason Read');
    expect(await run('grade')).toMatchObject({ code: 0, out: expect.not.stringContaining('hold') });
    expect(await listTotals()).toEqual([20]);
    expect(readFeedback('ada')).not.toContain('will look into it');
    expect(readFileSync(join(dir, 'week/index.html'), 'utf8')).not.toContain('trials of stage');
  });

  it('gives a late team the points of the stages that it passed', nightly, async () => {
    writeProject(join(dir, 'in/ada'), 7);
    const roster = 'id,team,submitted\nada,Blue,2020-11-11T12:00Z\nben,Blue,\n';
    writeFiles(dir, { 'files/week.json': JSON.stringify(rules), 'roster.csv': roster });
    expect((await run(`${grade} --roster roster.csv --groups teams`)).code).toBe(0);
    expect(await listTotals()).toEqual([18, 18]);
  });

  it('reports its trial, and releases a project at once when it is stopped', async () => {
    writeProject(join(dir, 'in/ada'), 2, 'sleep 600');
    const course = await CourseClass.openOrCreate(join(dir, 'week'), []);
    const assignment = parseAssignment('{"exercises":["concierge"]}', join(dir, 'a.json'), []);
    await course.enroll(join(dir, 'in'), assignment, null);
    const stop = new AbortController();
    const progress = await course.grade(assignment, {
      concurrency: 1,
      sandbox: 'required',
      signal: stop.signal,
      onProjectProgress: (text) => stop.abort(text),
    });
    expect(stop.signal.reason).toContain('Stage 1 of 3');
    expect(progress).toEqual({ done: 0, all: 1 });
    expect(await course.store.queue.claim('next', 1000)).toMatchObject([{ tries: 0 }]);
    await course.close();
  });
});

it("doesn't take the teacher's packages for a submission", async () => {
  writeProject(join(dir, 'in/ada'), 2);
  writeFiles(dir, {
    'in/assignment.json': JSON.stringify({ exercises: rules.exercises }),
    'in/concierge/package.json': '{"name": "packages"}',
  });
  const { code, out } = await run('grade in --dry-run');
  expect([code, out]).toEqual([
    0,
    expect.stringMatching(/aren't submissions:\n.*\n {2}concierge\n/),
  ]);
});
