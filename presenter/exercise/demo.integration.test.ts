import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readGlossary, readLesson, readLessonHeads } from '../../content/index.ts';
import { type Exercise, publicFiles, readCatalog } from '../../exercises/index.ts';
import { courseRoot, listSimulationParts, openSimulation } from '../../grader/index.ts';
import { chooseDemo, type Demo } from './demo.ts';

const catalog = readCatalog(courseRoot);
const root = mkdtempSync(join(tmpdir(), 'course-demo-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function listOffering(demo: Demo): Exercise[] {
  return catalog.filter((exercise) => chooseDemo(exercise, listSimulationParts) === demo);
}

/** Returns whether the first ten steps fail, with the files of `own` and without any choice. */
async function failsWith({ simulation }: Exercise, own: string[]): Promise<boolean> {
  const owner = catalog.find(({ id }) => id === simulation)!;
  const simulator = await openSimulation({ owner, catalog, own: { root, exercises: own } });
  try {
    const frames = [...(await simulator.begin(1))];
    while (frames.length <= 10 && frames.at(-1)!.over === null)
      frames.push(...(await simulator.applyInputs([{ do: 'step' }])));
    return frames.some(({ failed }) => failed);
  } finally {
    await simulator.close();
  }
}

it('offers something for every exercise of the course', () => {
  expect(listOffering('none')).toEqual([]);
});

it.each([null, 'etcd/mvcc-store'])(
  'offers nothing for a custom exercise whose simulation is %s',
  (simulation) => {
    const custom = { id: 'etcd/custom', hasScene: false, simulation };
    expect(chooseDemo(custom, listSimulationParts)).toBe('none');
  },
);

it.each(listOffering('simulation'))('the simulation for $id calls that file', async (exercise) => {
  cpSync(join(exercise.dir, publicFiles.stub), join(root, exercise.file));
  expect(await failsWith(exercise, [])).toBe(false);
  expect(await failsWith(exercise, [exercise.id])).toBe(true);
});

it.each(listOffering('commands'))('the lesson of $id has commands', ({ lesson }) => {
  const head = readLessonHeads(courseRoot).find(({ id }) => id === lesson)!;
  const { blocks } = readLesson(head, readGlossary(courseRoot));
  expect(blocks.map(({ type }) => type)).toContain('try');
});
