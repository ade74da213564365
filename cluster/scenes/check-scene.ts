import { join } from 'node:path';
import { partNames } from '#cluster';
import type { Scene } from '#scene';
import { AuthorError, type Exercise, publicFiles } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { finaleId, loadScene } from './load-scene.ts';
import { rehearseScene } from './rehearse-scene.ts';

/** Fewer calls tell no story, and more do not fit on the screen. */
const [fewestCalls, mostCalls] = [3, 8];

/** What is wrong with the scene of an exercise. One of the core path must have a scene. */
export async function checkSceneOf({ id, dir, heart, hasScene }: Exercise): Promise<AuthorError[]> {
  const path = join(dir, publicFiles.scene);
  if (hasScene) return checkScene(await loadScene(id), path, [id]);
  const fix = 'add it, because every exercise on the core path needs a scene';
  return heart ? [new AuthorError(path, '', 'is missing', fix)] : [];
}

/** What is wrong with the finale. */
export async function checkFinale(catalog: readonly Exercise[]): Promise<AuthorError[]> {
  const parts = catalog.filter(({ id, heart }) => heart && partNames.includes(id as never));
  const path = join(courseRoot, 'cluster', 'scenes', 'finale.ts');
  return checkScene(
    await loadScene(finaleId),
    path,
    parts.map(({ id }) => id),
  );
}

/** Proves that the scene in the file `path` comes to its end, and shows calls of the learner's file of each exercise of `own`. */
export async function checkScene(
  scene: Scene,
  path: string,
  own: readonly string[],
): Promise<AuthorError[]> {
  const find = (field: string, problem: string, fix: string) => [
    new AuthorError(path, field, problem, fix),
  ];
  const stranger = Object.keys(scene.listens).find((id) => !own.includes(id));
  if (stranger) return find('listens', `names ${stranger}`, `name only ${own.join(', ')}`);
  const events = await rehearseScene(scene, own);
  const end = events.at(-1)!;
  if (end.kind === 'end' && end.outcome !== 'right')
    return find('play', `stops early: ${end.text}`, 'compare it with the calls in `listens`');
  const called = events.flatMap((event) => (event.kind === 'call' ? [event.exercise] : []));
  const idle = own.find((id) => !called.includes(id));
  if (idle) return find('play', `shows no call to ${idle}`, 'wait for one with `stage.show`');
  if (called.length >= fewestCalls && called.length <= mostCalls) return [];
  return find('play', `shows ${called.length} calls`, `show ${fewestCalls} to ${mostCalls}`);
}
