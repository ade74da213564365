import { join } from 'node:path';
import { partNames } from '#cluster';
import type { Scene } from '#scene';
import { AuthorError, type Exercise, publicFiles, warnIfCustom } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { finaleId, loadScene } from './load-scene.ts';
import { rehearseScene } from './rehearse-scene.ts';

// Fewer calls don't show enough, and more don't fit on the screen.
const minCalls = 3;
const maxCalls = 8;

/**
 * Returns the authoring errors in an exercise's scene. Exercises on the core path must have one.
 */
export async function checkExerciseScene(exercise: Exercise): Promise<AuthorError[]> {
  const { id, dir, heart, hasScene } = exercise;
  const path = join(dir, publicFiles.scene);
  if (hasScene) return checkScene(await loadScene(id), path, [id]);
  const fix = 'add it, because every exercise on the core path needs a scene';
  return heart ? warnIfCustom(exercise, [new AuthorError(path, '', 'is missing', fix)]) : [];
}

/** Returns the authoring errors in the final scene. */
export async function checkFinale(catalog: readonly Exercise[]): Promise<AuthorError[]> {
  const parts = catalog.filter(({ id, heart }) => heart && partNames.includes(id as never));
  const path = join(courseRoot, 'cluster', 'scenes', 'finale.ts');
  return checkScene(
    await loadScene(finaleId),
    path,
    parts.map(({ id }) => id),
  );
}

/**
 * Checks that the scene at `path` runs to completion and shows calls to the learner's file for each
 * of `ownIds`.
 */
export async function checkScene(
  scene: Scene,
  path: string,
  ownIds: readonly string[],
): Promise<AuthorError[]> {
  const report = (field: string, problem: string, fix: string) => [
    new AuthorError(path, field, problem, fix),
  ];
  const unknownId = Object.keys(scene.listens).find((id) => !ownIds.includes(id));
  if (unknownId) return report('listens', `names ${unknownId}`, `name only ${ownIds.join(', ')}`);
  const events = await rehearseScene(scene, ownIds);
  const end = events.at(-1)!;
  if (end.kind === 'end' && end.outcome !== 'right')
    return report('play', `stops early: ${end.text}`, 'compare it with the calls in `listens`');
  const called = events.flatMap((event) => (event.kind === 'call' ? [event.exercise] : []));
  const uncalledId = ownIds.find((id) => !called.includes(id));
  if (uncalledId)
    return report('play', `shows no call to ${uncalledId}`, 'wait for one with `stage.show`');
  if (called.length >= minCalls && called.length <= maxCalls) return [];
  return report('play', `shows ${called.length} calls`, `show ${minCalls} to ${maxCalls}`);
}
