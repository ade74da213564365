import { afterEach, expect, it } from 'vitest';
import { begunProgress } from '../../fixture/ports.ts';
import { brokenRecord, failedRecord, longRecord } from '../../fixture/records.ts';
import type { ResultRecord } from '../../ports.ts';
import { type Play, play, small } from '../../testing/play.tsx';

let stage: Play;
afterEach(() => stage.end());

/** Opens an exercise and brings its verdict to the front. */
function open(id: string, record: ResultRecord = failedRecord): void {
  stage = play(
    { progress: { ...begunProgress, exercises: {}, place: { screen: 'exercise', id } } },
    small,
  );
  save(id);
  save(id, record);
}

function save(exercise: string, record: ResultRecord = failedRecord): void {
  stage.ports.save();
  stage.ports.verdict({ ...record, exercise });
}

const warmUp = 'start/warm-up';
const picture = 'made with your own';

it('the picture of the warm-up belongs to the last grading', async () => {
  open(warmUp);
  await stage.picture();
  expect(await stage.picture()).toContain(picture);
  save(warmUp);
  expect(stage.session.current().screens.at(-1)).toMatchObject({ picture: { isOld: true } });
  await stage.picture();
  expect(await stage.picture()).toContain(picture);
  save(warmUp, brokenRecord);
  expect(stage.session.current().screens.at(-1)).toMatchObject({ picture: null });
});

it('a file that cannot be played has no picture', async () => {
  open(warmUp);
  await stage.picture();
  stage.ports.simulator.open = () => Promise.reject(new Error('start/warm-up.ts cannot be played'));
  save(warmUp);
  await stage.picture();
  const shown = await stage.picture();
  expect(shown).toContain('Not passing yet');
  expect(shown).not.toContain(picture);
  expect(shown).not.toContain('Running your code in a small cluster');
});

it('why a key could not work is gone with the next verdict', async () => {
  open('etcd/mvcc-store');
  stage.press('G', 'G', 'G', 'j');
  expect(await stage.picture()).toContain("You're already at the end.");
  save('etcd/mvcc-store', longRecord);
  expect(await stage.picture()).not.toContain("You're already at the end.");
  stage.press('?', 'z');
  expect(await stage.picture()).toContain('z does nothing here');
});

it('why a key could not work is gone as soon as it can', async () => {
  open('etcd/mvcc-store');
  stage.press('tab', 'G', 'G');
  expect(await stage.picture()).toMatch(/already at the end\.|nothing to scroll\./);
  stage.resize({ columns: 60, rows: 16 });
  expect(await stage.picture()).not.toMatch(/already at the end\.|nothing to scroll\./);
});
