import { expect, it } from 'vitest';
import { inExercise } from '../../fixture/ports.ts';
import { firstStepRecord, halfRecord, passedRecord } from '../../fixture/records.ts';
import { renderApp } from '../../testing/render-app.tsx';

const exercise = 'etcd/watch';
const firstStep = { ...firstStepRecord, exercise };
const symptom = 'The scene expected 3 keys, but your store has 6.';

/** Passes step 1. Each scene plays until the test resolves it. */
function passFirstStep() {
  const scenes: (PromiseWithResolvers<string> & { nextStep: number; signal: AbortSignal })[] = [];
  const app = renderApp({
    ...inExercise(exercise),
    untouched: true,
    findSymptom(_, nextStep, signal) {
      scenes.push({ ...Promise.withResolvers<string>(), nextStep, signal });
      return scenes.at(-1)!.promise;
    },
  });
  app.ports.saveAndGrade(firstStep);
  return { app, scenes };
}

it('shows the verdict at once, and then the symptom above the next step', async () => {
  const { app, scenes } = passFirstStep();
  expect(await app.lastFrame()).toMatch(/Step 1 of 4 passes.*Next: step 2/s);
  // Type errors repeat the verdict.
  app.ports.finishGrading({ ...firstStep, typeErrors: [] });
  expect(scenes).toMatchObject([{ nextStep: 2 }]);

  scenes[0]!.resolve(symptom);
  const frame = await app.lastFrame();
  expect(frame).toMatch(/what goes wrong.*✗ The scene expected 3 keys.*Next: step 2/s);
  expect(frame).not.toContain('does so far');
  expect(app.ports.calls.join()).not.toMatch(/start cluster|play scene/);
});

it('lines up the rows of a long symptom after its symbol', async () => {
  const { app, scenes } = passFirstStep();
  scenes[0]!.resolve(`${symptom} ${'word '.repeat(30)}end.`);
  const rows = (await app.lastFrame()).split('\n');
  const first = rows.findIndex((row) => row.includes('✗ The scene'));
  expect(rows[first + 1]!.indexOf('word')).toBe(rows[first]!.indexOf('The scene'));
});

it('takes the symptom back as soon as the file is saved', async () => {
  const { app, scenes } = passFirstStep();
  scenes[0]!.resolve(symptom);
  expect(await app.lastFrame()).toContain(symptom);
  app.ports.save();
  expect(await app.lastFrame()).not.toContain(symptom);
});

it('stops the scene of an older save, and ignores its result', async () => {
  const { app, scenes } = passFirstStep();
  app.ports.saveAndGrade(firstStep);
  expect(scenes.map(({ signal }) => signal.aborted)).toEqual([true, false]);
  scenes[0]!.resolve(symptom);
  expect(await app.lastFrame()).not.toContain(symptom);
});

it('stops the scene when the learner leaves the exercise', async () => {
  const { app, scenes } = passFirstStep();
  await app.pressSlowly('esc');
  expect(scenes[0]!.signal.aborted).toBe(true);
});

it('plays no scene for a failure or a pass', () => {
  const { app, scenes } = passFirstStep();
  app.ports.saveAndGrade({ ...halfRecord, exercise });
  app.ports.saveAndGrade({ ...passedRecord, exercise });
  expect(scenes).toHaveLength(1);
});

it('leaves the verdict alone if the scene crashes', async () => {
  const { app, scenes } = passFirstStep();
  const before = await app.lastFrame();
  scenes[0]!.reject(new Error('exited'));
  expect(await app.lastFrame()).toBe(before);
});
