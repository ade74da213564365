import { afterEach, expect, it } from 'vitest';
import { begunProgress } from '../../fixture/ports.ts';
import { brokenRecord, failedRecord, longRecord } from '../../fixture/records.ts';
import type { ResultRecord } from '../../ports.ts';
import { renderApp, small, type TestApp } from '../../testing/play.tsx';

let app: TestApp;
afterEach(() => app.unmount());

/** Opens an exercise and brings its verdict to the front. */
function open(id: string, record: ResultRecord = failedRecord): void {
  app = renderApp(
    { progress: { ...begunProgress, exercises: {}, place: { screen: 'exercise', id } } },
    small,
  );
  save(id);
  save(id, record);
}

function save(exercise: string, record: ResultRecord = failedRecord): void {
  app.ports.save();
  app.ports.verdict({ ...record, exercise });
}

const warmUp = 'start/warm-up';
const picture = 'made with your own';

it('the picture of the warm-up belongs to the last grading', async () => {
  open(warmUp);
  await app.lastFrame();
  expect(await app.lastFrame()).toContain(picture);
  save(warmUp);
  expect(app.session.current().screens.at(-1)).toMatchObject({ picture: { isOld: true } });
  await app.lastFrame();
  expect(await app.lastFrame()).toContain(picture);
  save(warmUp, brokenRecord);
  expect(app.session.current().screens.at(-1)).toMatchObject({ picture: null });
});

it('a file that cannot be played has no picture', async () => {
  open(warmUp);
  await app.lastFrame();
  app.ports.simulator.open = () => Promise.reject(new Error('start/warm-up.ts cannot be played'));
  save(warmUp);
  await app.lastFrame();
  const shown = await app.lastFrame();
  expect(shown).toContain('Not passing yet');
  expect(shown).not.toContain(picture);
  expect(shown).not.toContain('Running your code in a small cluster');
});

it('why a key could not work is gone with the next verdict', async () => {
  open('etcd/mvcc-store');
  app.press('G', 'G', 'G', 'j');
  expect(await app.lastFrame()).toContain("You're already at the end.");
  save('etcd/mvcc-store', longRecord);
  expect(await app.lastFrame()).not.toContain("You're already at the end.");
  app.press('?', 'z');
  expect(await app.lastFrame()).toContain('z does nothing here');
});

it('why a key could not work is gone as soon as it can', async () => {
  open('etcd/mvcc-store');
  app.press('tab', 'G', 'G');
  expect(await app.lastFrame()).toMatch(/already at the end\.|nothing to scroll\./);
  app.resize({ columns: 60, rows: 16 });
  expect(await app.lastFrame()).not.toMatch(/already at the end\.|nothing to scroll\./);
});
