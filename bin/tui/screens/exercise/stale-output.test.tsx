import { expect, it } from 'vitest';
import { inExercise } from '../../fixture/ports.ts';
import { brokenRecord, failedRecord, longRecord } from '../../fixture/records.ts';
import type { ResultRecord } from '../../ports.ts';
import { renderApp, small, type TestApp } from '../../testing/render-app.tsx';

let app: TestApp;

/** Opens an exercise and saves twice, which focuses the verdict. */
function open(id: string, record: ResultRecord = failedRecord): void {
  app = renderApp(inExercise(id), small);
  save(id);
  save(id, record);
}

function save(exercise: string, record: ResultRecord = failedRecord): void {
  app.ports.saveAndGrade({ ...record, exercise });
}

const warmUp = 'start/warm-up';
const previewText = 'made with your own';

it("keeps the warm-up's preview in sync with the last grading", async () => {
  open(warmUp);
  await app.lastFrame();
  expect(await app.lastFrame()).toContain(previewText);
  save(warmUp);
  expect(app.session.current().screens.at(-1)).toMatchObject({ preview: { isStale: true } });
  await app.lastFrame();
  expect(await app.lastFrame()).toContain(previewText);
  app.press('e');
  save(warmUp, brokenRecord);
  expect(app.session.current().screens.at(-1)).toMatchObject({ preview: null });
});

it("shows no preview when the file can't be simulated", async () => {
  open(warmUp);
  await app.lastFrame();
  app.ports.simulator.open = () => Promise.reject(new Error('start/warm-up.ts cannot be played'));
  save(warmUp);
  await app.lastFrame();
  const frame = await app.lastFrame();
  expect(frame).toContain('Not passing yet');
  expect(frame).not.toContain(previewText);
  expect(frame).not.toContain('Running your code in a small cluster');
});

it('clears a disabled-key message when the next verdict arrives', async () => {
  open('etcd/mvcc-store');
  app.press('G', 'G', 'G', 'j');
  expect(await app.lastFrame()).toContain("You're already at the end.");
  save('etcd/mvcc-store', longRecord);
  expect(await app.lastFrame()).not.toContain("You're already at the end.");
  app.press('?', 'z');
  expect(await app.lastFrame()).toContain('z does nothing here');
});

it('clears a disabled-key message as soon as the key is enabled', async () => {
  open('etcd/mvcc-store');
  app.press('tab', 'G', 'G');
  expect(await app.lastFrame()).toMatch(/already at the end\.|nothing to scroll\./);
  app.resize({ columns: 60, rows: 16 });
  expect(await app.lastFrame()).not.toMatch(/already at the end\.|nothing to scroll\./);
});
