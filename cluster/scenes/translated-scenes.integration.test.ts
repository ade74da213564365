import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { drawCluster } from '#simulation';
import { readCompleteChinese } from '../../content/testing/complete-chinese.ts';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { defineSample, nightlyUnless } from '../../test/support/nightly.ts';
import { setMessages } from '../../text/messages.ts';
import { finaleId, loadScene } from './load-scene.ts';
import { playUnfinished, rehearseScene } from './rehearse-scene.ts';
import type { SceneEvent } from './scene-event.ts';
import { type SceneSetup, simulateScene } from './simulate-scene.ts';
import { unfinishedFiles } from './testing/unfinished-files.ts';

const root = mkdtempSync(join(tmpdir(), 'course-translated-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));
afterEach(() => setMessages(undefined));

const chinese = readCompleteChinese();
/** Translates every message the same way, which breaks any code that compares or parses them. */
const indistinct = {
  ...chinese,
  messages: Object.fromEntries(Object.keys(chinese.messages).map((id) => [id, '?'])),
};
const sceneIds = readCatalog(courseRoot).flatMap(({ id, hasScene }) => (hasScene ? [id] : []));
const tierOf = defineSample(
  [...sceneIds, finaleId],
  ['etcd/watch', 'controllers/replicaset', finaleId],
);

for (const id of [...sceneIds, finaleId])
  it(`narrates ${id} in Chinese`, tierOf(id), async () => {
    setMessages(chinese);
    const scene = await loadScene(id);
    const events = await rehearseScene(scene, Object.keys(scene.listens));
    expect(events.at(-1)).toMatchObject({ outcome: 'right' });
    for (const event of events) {
      const sentence = event.kind === 'call' ? event.meaning : 'text' in event && event.text;
      if (sentence) expect(sentence).toMatch(/。$/);
      if (!event.picture) continue;
      const picture = JSON.stringify(drawCluster(event.picture, { columns: 76, rows: 16 }));
      expect(picture).not.toMatch(/::|\b(your|the|it|no)\b/);
    }
  });

const unfinishedCases = [
  ['etcd/mvcc-store', 'steps 1 and 2'],
  ['etcd/mvcc-store', 'forgets-keys-that-have-not-changed-since'],
  ['etcd/watch', 'looks-for-the-previous-value-in-the-present'],
  ['apiserver/registry', 'last-write-wins'],
  ['kubelet/compute-pod-actions', 'restarts-what-has-succeeded'],
] as const;

for (const [id, name] of unfinishedCases)
  it(
    `plays ${id} the same way in any language for ${name}`,
    nightlyUnless(id === 'etcd/mvcc-store'),
    async () => {
      const { write } = unfinishedFiles.find((each) => each.id === id && each.name === name)!;
      const path = join(root, `${id}.ts`);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, await write(id));
      const play = async () =>
        (await playUnfinished(await loadScene(id), root))
          .filter(({ kind }) => kind !== 'picture')
          .map(withoutText);
      const english = await play();
      setMessages(indistinct);
      expect(await play()).toEqual(english);
    },
  );

it.each([
  [[4], 'right'],
  [[3, 4], 'wrong'],
  [[], 'wrong'],
])('with step 4 unwritten, a mismatch that blames steps %j ends as %s', async (steps, outcome) => {
  setMessages(indistinct);
  const standalone = vi.fn().mockResolvedValueOnce({ expected: '?', actual: '?', steps });
  const setup: SceneSetup = {
    standIns: new Map([['sync', [4]]]),
    isUnwritten: false,
    firstTask: 1,
    open: vi.fn(),
    openStandalone: vi.fn(),
    locate: () => null,
  };
  const end = await simulateScene({ listens: {}, standalone, play: vi.fn() }, setup, () => {});
  expect(end.outcome).toBe(outcome);
});

function withoutText(event: SceneEvent): unknown {
  if (event.kind === 'preparing') return event.cast;
  return event.kind === 'end' ? event.outcome : event.kind;
}
