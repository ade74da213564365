import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { checkScene, checkSceneOf } from './check-scene.ts';
import { loadScene } from './load-scene.ts';
import { rehearseScene } from './rehearse-scene.ts';

const id = 'etcd/watch';
const exercise = readCatalog(courseRoot).find((each) => each.id === id)!;

it('a scene that shows calls of the learner’s file has no finding', async () => {
  expect(await checkSceneOf(exercise)).toEqual([]);
});

it('only an exercise of the core path must have a scene', async () => {
  const [finding] = await checkSceneOf({ ...exercise, hasScene: false });
  expect(finding?.message).toContain('is missing');
  expect(await checkSceneOf({ ...exercise, hasScene: false, heart: false })).toEqual([]);
});

it('a scene in which the file is never shown is refused', async () => {
  const scene = { listens: { [id]: [] }, play: async () => 'It works.' };
  const [finding] = await checkScene(scene, 'scene.ts', [id]);
  expect(finding?.message).toContain('shows no call to etcd/watch');
});

it('the calls of a reference are never shown as the learner’s', async () => {
  const events = await rehearseScene(await loadScene('controllers/replicaset'), []);
  const kinds = events.map(({ kind }) => kind);
  expect(kinds).toContain('step');
  expect(kinds).not.toContain('call');
});
