import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { seededRandom } from 'course/kit';
import type { ClusterPicture } from '#simulation';
import { loadScene } from '../../../../cluster/scenes/load-scene.ts';
import { playUnfinished } from '../../../../cluster/scenes/rehearse-scene.ts';
import { getStoryOwner } from '../../../../cluster/story/story-owner.ts';
import { listLessonSimulations, readCatalog } from '../../../../exercises/catalog.ts';
import { courseRoot, type SimulationFrame } from '../../../../grader/index.ts';
import { Simulator } from '../../../../grader/simulation/simulator.ts';
import {
  getExercise,
  readReference,
} from '../../../../grader/simulation/testing/simulation-harness.ts';
import type { PlaygroundAction } from '../../../../web/front/playground/frame.ts';
import { Playground } from '../../../../web/front/playground/playground.ts';

/** Plays a simulation, with a seeded random choice after every few steps. */
export async function recordSimulation(id: string, length: number): Promise<SimulationFrame[]> {
  const standalone = [getStoryOwner(courseRoot), ...listLessonSimulations(courseRoot)];
  const owner = standalone.find((each) => each.id === id) ?? getExercise(id);
  const simulator = await Simulator.open({ owner, catalog: readCatalog(courseRoot) });
  const random = seededRandom(1);
  try {
    const frames = await simulator.begin(1);
    while (frames.length < length && frames.at(-1)!.over === null) {
      const choices = frames.at(-1)!.choices.filter(({ why }) => why === undefined);
      const choice =
        frames.length % 8 === 0 && choices.length > 0 && choices[random.intn(choices.length)];
      frames.push(
        ...(await simulator.applyInputs([
          choice ? { do: 'choose', id: choice.id } : { do: 'step' },
        ])),
      );
    }
    return frames;
  } finally {
    await simulator.close();
  }
}

/** Plays an exercise's scene with the reference solution. */
export async function recordScene(id: string): Promise<ClusterPicture[]> {
  const root = mkdtempSync(join(tmpdir(), 'course-pictures-'));
  try {
    mkdirSync(dirname(join(root, id)));
    writeFileSync(join(root, `${id}.ts`), readReference(id));
    const events = await playUnfinished(await loadScene(id), root);
    return events.flatMap(({ picture }) => picture ?? []);
  } finally {
    rmSync(root, { recursive: true });
  }
}

/** Plays the front page's cluster, and lets it settle after each action. */
export async function recordPlayground(
  actions: readonly PlaygroundAction[],
): Promise<ClusterPicture[]> {
  const playground = await Playground.open();
  const pictures: ClusterPicture[] = [];
  for (const action of actions) {
    await playground.do(action);
    for (let frame = await playground.next(); frame; frame = await playground.next())
      pictures.push(frame.picture);
  }
  return pictures;
}
