import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { publicFiles, readCatalog, secretFiles } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { nightlyUnless } from '../../test/support/nightly.ts';
import { loadScene } from './load-scene.ts';
import { playUnfinished } from './rehearse-scene.ts';
import type { SceneEvent } from './scene-event.ts';
import type { OnEvent } from './simulate-scene.ts';
import { unfinishedEnding, unfinishedFiles } from './testing/unfinished-files.ts';

const root = mkdtempSync(join(tmpdir(), 'course-unfinished-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

async function play(id: string, text: string, signal?: AbortSignal, onEvent?: OnEvent) {
  const path = join(root, `${id}.ts`);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  return playUnfinished(await loadScene(id), root, signal, onEvent);
}

function getEndText(events: readonly SceneEvent[]): string {
  const end = events.at(-1)!;
  return end.kind === 'end' ? end.text : '';
}

/**
 * The files that are played in every run, because each play starts a sandbox or a whole cluster.
 * They cover every scene, and every way for a scene to end.
 */
const sample: Readonly<Record<string, readonly string[]>> = {
  'start/warm-up': ['the stub', 'a throw', 'a syntax error'],
  'scheduler/node-resources-fit': ['step 1'],
  'controllers/replicaset': ['step 1', 'a runaway', 'a loop'],
  'etcd/mvcc-store': ['step 1', 'steps 1 and 2', 'removes-a-key-from-the-past-too', 'terse.ts'],
  'etcd/watch': ['step 1', 'tells-the-last-revision-twice'],
  'apiserver/registry': ['step 1', 'last-write-wins'],
  'kubelet/compute-pod-actions': ['step 1'],
  'controllers/informer-workqueue': ['misses-deletions'],
  'apiserver/flow-control': ['only a constructor', 'a file that starts all'],
  'proxy/service-proxy': ['always-drops'],
};

for (const { id, name, write, ends } of unfinishedFiles)
  it(
    `ends the scene of ${id} correctly for ${name}`,
    nightlyUnless(sample[id]?.includes(name) ?? false),
    async () => {
      const file = await write(id);
      const text = getEndText(await play(id, file));
      const line = Number(/line (\d+)/.exec(text)?.[1]);
      const quoted = file.split('\n')[line - 1]?.trim();
      expect(quoted ? `${text} ${quoted}` : text).toMatch(ends);
    },
  );

// The warm-up is excluded because its stub has no gaps: it's a complete function with a bug, which
// its scene shows.
const exercises = readCatalog(courseRoot)
  .filter(({ hasScene }) => hasScene)
  .map(({ id, dir, answerKey }) => ({
    id,
    stub: readFileSync(join(dir, publicFiles.stub), 'utf8'),
    reference: readFileSync(join(answerKey, secretFiles.reference), 'utf8'),
  }))
  .filter(({ stub }) => stub.includes('NotImplemented'));

describe.each(exercises)('$id', ({ id, stub, reference }) => {
  // One scene that runs its file on its own, and one that needs a cluster.
  const tier = nightlyUnless(['etcd/mvcc-store', 'controllers/replicaset'].includes(id));

  it('plays the reference solution for an untouched stub', tier, async () => {
    const events = await play(id, stub);
    expect(getEndText(events)).toMatch(unfinishedEnding('(step 1|FlowControl)'));
    expect(events.at(-1)).toMatchObject({ ok: false, outcome: 'right' });
    const callers = events.flatMap((event) => (event.kind === 'call' ? [event.stoodIn] : []));
    expect(new Set(callers)).toEqual(new Set(['all']));
  });

  it(
    'names the missing step if only the last function is unwritten, and plays each act once',
    tier,
    async () => {
      const [, message, step, name] = [
        ...stub.matchAll(/NotImplemented\('((?:(step \d+): )?(.+?))'\)/g),
      ].at(-1)!;
      const opening = new RegExp(`^(export )?(function|  ) ?${name}(<.*>)?\\([^]*?\\{$`, 'm');
      const body = reference.replace(opening, `$& throw new NotImplemented('${message}');`);
      const events = await play(id, `import { NotImplemented } from 'course/kit';\n${body}`);
      expect(getEndText(events)).toMatch(unfinishedEnding(step ?? name!));
      const acts = events.flatMap((event) => (event.kind === 'step' ? [event.text] : []));
      expect(acts).toEqual([...new Set(acts)]);
    },
  );
});

it('emits the first picture before computing the rest of the scene', async () => {
  const { id, stub } = exercises.find((each) => each.id === 'controllers/replicaset')!;
  const stop = new AbortController();
  const pictures: SceneEvent[] = [];
  const playing = play(id, stub, stop.signal, (event) => {
    if (!event.picture) return;
    pictures.push(event);
    stop.abort();
  });
  await expect(playing).rejects.toThrow(/abort/);
  expect(pictures).toMatchObject([{ kind: 'step' }]);
});
