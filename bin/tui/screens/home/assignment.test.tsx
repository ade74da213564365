import { expect, it } from 'vitest';
import { readAssignment } from '../../../../classroom/index.ts';
import { itemsOf } from '../../../../learner/outline/outline.ts';
import { withAssignment } from '../../../../learner/plan/follow-assignment.ts';
import { fixtureOutline } from '../../fixture/outline.ts';
import { inExercise, partialProgress } from '../../fixture/ports.ts';
import { firstStepRecord } from '../../fixture/records.ts';
import { renderApp, small, type TestApp } from '../../testing/render-app.tsx';

const catalog = itemsOf(fixtureOutline).flatMap((item) =>
  item.kind === 'exercise' ? [item.exercise] : [],
);

async function renderWithAssignment(exercise: string, now: string): Promise<TestApp> {
  const definition = { title: 'Week 4', exercises: { [exercise]: 12 }, due: '2027-01-15T12:00Z' };
  const assignment = await readAssignment({ text: JSON.stringify(definition), path: '' }, catalog);
  const outline = withAssignment(fixtureOutline, assignment, Date.parse(now));
  return renderApp({ outline, progress: partialProgress }, small);
}

async function createOverdueOutline() {
  const resolve = async (exercise: string, due: string) => {
    const text = JSON.stringify({ exercises: [exercise], due });
    const assignment = await readAssignment({ text, path: '' }, catalog);
    return withAssignment(fixtureOutline, assignment, Date.parse('2027-01-10'));
  };
  const lastWeek = await resolve('apiserver/registry', '2027-01-08T12:00Z');
  return {
    ...(await resolve('etcd/watch', '2027-01-15T12:00Z')),
    assignmentChoice: 'Following week-04.json, not week-03.json, week-02.json, week-01.json.',
    overdue: [{ file: 'week-03.json', assignment: lastWeek.assignment! }],
  };
}

it('shows the assignment with its deadline and remaining work, and c continues it', async () => {
  const app = await renderWithAssignment('apiserver/registry', '2027-01-10');
  const map = await app.lastFrame();
  expect(map).toMatch(/assignment .* 0 of 12 points/);
  expect(map).toMatch(/Assignment due .* Jan.*1 exercise left/);
  expect(map).not.toContain('Watching');
  app.press('c');
  expect((await app.lastFrame()).split('\n')[0]).toContain('Optimistic concurrency');
});

it('shows the goals of an assignment that has no exercises', async () => {
  const text = JSON.stringify({ exercises: [], goals: ['ferry'] });
  const assignment = await readAssignment({ text, path: '' }, catalog);
  const outline = withAssignment(fixtureOutline, assignment, 0);
  const map = await renderApp({ outline, progress: partialProgress }, small).lastFrame();
  expect(map).toMatch(/Goals for this assignment.*ferry.*Work on the goals/s);
});

it("keeps the deadline in view among many files, and lists last week's unfinished work", async () => {
  const outline = await createOverdueOutline();
  const map = await renderApp({ outline, progress: partialProgress }, small).lastFrame();
  expect(map).toMatch(/Assignment due .* Jan.*1 exercise left/);
  expect(map).toMatch(/Overdue: .*npx course hand-in --assignment week-03.json.*Optimistic/s);
});

it('shows the whole command for an overdue week when the list is narrow', async () => {
  const outline = await createOverdueOutline();
  const app = renderApp({ outline, progress: partialProgress }, { columns: 112, rows: 30 });
  expect(await app.lastFrame()).toMatch(/npx course hand-in --assignment.*week-03\.json/s);
});

it('suggests submitting once all exercises pass', async () => {
  const app = await renderWithAssignment('etcd/mvcc-store', '2027-01-10');
  expect(await app.lastFrame()).toContain('To submit it: npx course hand-in');
});

it('goes back to the core path long after the deadline', async () => {
  const app = await renderWithAssignment('apiserver/registry', '2027-03-01');
  expect(await app.lastFrame()).toMatch(/The core path.*Assignment was due/s);
});

it.each([
  ['tests', 3.6],
  ['steps', 0],
  ['exercises', 0],
])(
  "shows only the assignment's points for an exercise when counting by %s",
  async (count, earned) => {
    const id = 'etcd/mvcc-store';
    const text = JSON.stringify({ exercises: { [id]: 12 }, count });
    const outline = withAssignment(
      fixtureOutline,
      await readAssignment({ text, path: '' }, catalog),
      0,
    );
    const { progress } = inExercise(id);
    const app = renderApp({ outline, progress, untouched: true }, small);
    app.ports.saveAndGrade(firstStepRecord);
    const frame = await app.lastFrame();
    expect(frame.match(/[\d.]+ of +\d+ points/g)).toEqual([`${earned} of 12 points`]);
  },
);
