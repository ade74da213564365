// Functions that the site's end-to-end tests call inside the page, through `globalThis.probe`.
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { getStoryOwner } from '../../../cluster/story/story-owner.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import {
  courseRoot,
  openGrader,
  openSimulation,
  type SimulationInput,
} from '../../../grader/index.ts';
import { playScene } from '../../scenes/play-scene.ts';

type Files = Readonly<Record<string, string>>;

const catalog = readCatalog(courseRoot);
const grader = await openGrader();
const find = (id: string) => catalog.find((each) => each.id === id);

export function grade(id: string, files: Files, timeLimitMs?: number) {
  const exercise = { ...find(id)!, ...(timeLimitMs && { timeLimitMs }) };
  return grader.grade({ exercise, root: writeWorkspace(files) });
}

export async function play(
  id: string,
  files: Files,
  inputs: readonly SimulationInput[],
  timeLimitMs?: number,
) {
  const exercises = catalog.filter(({ file }) => file in files).map((each) => each.id);
  const own = { root: writeWorkspace(files), exercises };
  const simulator = await openSimulation({
    owner: find(id) ?? getStoryOwner(courseRoot),
    catalog: timeLimitMs ? catalog.map((each) => ({ ...each, timeLimitMs })) : catalog,
    own,
  });
  try {
    return [...(await simulator.begin(1)), ...(await simulator.applyInputs(inputs))];
  } finally {
    await simulator.close();
  }
}

export async function watch(id: string, files: Files) {
  const events = [];
  for await (const event of playScene(writeWorkspace(files), id, new AbortController().signal))
    events.push(event);
  return events;
}

function writeWorkspace(files: Files): string {
  const root = mkdtempSync('/workspace-');
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
  return root;
}
