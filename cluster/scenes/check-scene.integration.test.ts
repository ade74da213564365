import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { checkExerciseScene, checkScene } from './check-scene.ts';
import { loadScene } from './load-scene.ts';
import { rehearseScene } from './rehearse-scene.ts';

const id = 'etcd/watch';
const exercise = readCatalog(courseRoot).find((each) => each.id === id)!;

it("accepts a scene that shows calls to the learner's file", async () => {
  expect(await checkExerciseScene(exercise)).toEqual([]);
});

it('requires a scene only for exercises on the core path', async () => {
  const [finding] = await checkExerciseScene({ ...exercise, hasScene: false });
  expect(finding?.message).toContain('is missing');
  expect(await checkExerciseScene({ ...exercise, hasScene: false, heart: false })).toEqual([]);
});

it('rejects a scene that never shows a call to the file', async () => {
  const scene = { listens: { [id]: [] }, play: async () => 'It works.' };
  const [finding] = await checkScene(scene, 'scene.ts', [id]);
  expect(finding?.message).toContain('shows no call to etcd/watch');
});

it("never shows calls to a reference solution as the learner's", async () => {
  const events = await rehearseScene(await loadScene('controllers/replicaset'), []);
  const kinds = events.map(({ kind }) => kind);
  expect(kinds).toContain('step');
  expect(kinds).not.toContain('call');
});
