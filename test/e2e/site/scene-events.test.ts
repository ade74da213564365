// Checks that a scene has the same events on the site as in the CLI.
import { beforeAll, expect, inject, it } from 'vitest';
import type { Files } from '../../../classroom/testing/write-archives.ts';
import { finaleId, loadScene, type SceneEvent } from '../../../cluster/index.ts';
import { playPassed, playUnfinished } from '../../../cluster/scenes/rehearse-scene.ts';
import { unfinishedFiles } from '../../../cluster/scenes/testing/unfinished-files.ts';
import { readReferenceSource } from '../../../grader/engine/testing/exercises.ts';
import {
  createRegradePort,
  findSceneFailures,
  sanitizeSceneEvent,
} from '../../../presenter/index.ts';
import { nightly } from '../../support/nightly.ts';
import { describeBrowser } from './browsers/describe-browser.ts';
import {
  catalog,
  findExercise,
  importKit,
  warmUp,
  warmUpWith,
  writeWorkspace,
} from './learner-files.ts';
import { openProbe, type Probe } from './probe.ts';

describeBrowser((kind, binary) => {
  let probe: Probe;

  const call: Probe['call'] = (...args) => probe.call(...args);

  async function watchSceneInBoth(id: string, files: Files): Promise<SceneEvent[]> {
    const events = (await call('watch', id, files)) as SceneEvent[];
    const scene = await loadScene(id);
    const root = writeWorkspace(files);
    const { signal } = new AbortController();
    const exercises = Object.keys(scene.listens).map(findExercise);
    const [failure] = await findSceneFailures(createRegradePort(root), exercises, signal);
    const installed = await (failure ? playUnfinished : playPassed)(
      scene,
      root,
      signal,
      undefined,
      failure,
    );
    expect(events).toEqual(installed.map(sanitizeSceneEvent));
    return events;
  }

  beforeAll(async () => {
    probe = await openProbe(inject('site'), kind, binary);
    return probe.close;
  });

  for (const id of [...catalog.filter((each) => each.hasScene).map(({ id }) => id), finaleId])
    it(`plays the scene ${id} with passing files`, id === finaleId ? {} : nightly, async () => {
      const exercises = Object.keys((await loadScene(id)).listens).map(findExercise);
      const files = Object.fromEntries(
        exercises.map((each) => [each.file, readReferenceSource(each)]),
      );
      const events = await watchSceneInBoth(id, files);
      expect(events.at(-1)).toMatchObject({ ok: true });
      expect(JSON.stringify(events)).not.toMatch(/\breal\b/);
    });

  for (const { id, name, write, ends } of unfinishedFiles) {
    const tier = id === 'controllers/replicaset' && name === 'step 1' ? {} : nightly;
    it(`plays the scene ${id} with ${name}`, tier, async () => {
      const files = { [findExercise(id).file]: await write(id) };
      // The messages for these errors differ between compilers and browsers.
      if (!['a syntax error', 'a throw'].includes(name))
        return void (await watchSceneInBoth(id, files));
      const { text } = Object(((await call('watch', id, files)) as SceneEvent[]).at(-1));
      const line = Number(/line (\d+)/.exec(text)?.[1]);
      expect(`${text} ${files[findExercise(id).file]!.split('\n')[line - 1]?.trim()}`).toMatch(
        ends,
      );
    });
  }

  it.each([
    "return parseQuantity('?');",
    'return nodes[99]!.name;',
    'for (;;);',
    "} throw new Error('no'); {",
  ])('reports the line on which `%s` stops a scene', async (code) => {
    const events = (await call(
      'watch',
      warmUp.id,
      warmUpWith('', code, importKit),
    )) as SceneEvent[];
    expect(Object(events.at(-1)).text).toContain(`line 3 of ${warmUp.file}`);
  });
});
