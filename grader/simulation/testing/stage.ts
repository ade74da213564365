import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect } from 'vitest';
import { type Exercise, readCatalog, type SimulationOwner } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../course-root.ts';
import type { SimulationFrame, SimulationInput } from '../simulation-frame.ts';
import { Simulator } from '../simulator.ts';

const catalog = readCatalog(courseRoot);

/** The exercise with this id. */
export function exercise(id: string): Exercise {
  return catalog.find((each) => each.id === id)!;
}

/** The text of an exercise's reference. */
export function reference(id: string): string {
  return readFileSync(join(exercise(id).answerKey, 'reference.ts'), 'utf8');
}

/** Where simulations are played for tests: one at a time, each in a folder of its own. */
export class Stage {
  private root = '';
  private played: Simulator | undefined;

  constructor() {
    beforeEach(() => {
      this.root = mkdtempSync(join(tmpdir(), 'course-stories-'));
    });
    afterEach(async () => {
      await this.clear();
      rmSync(this.root, { recursive: true, force: true });
    });
  }

  /** The simulation that was opened last. */
  get simulator(): Simulator {
    return this.played!;
  }

  /** Opens a simulation, an exercise’s or another one, and closes the one before; what is in `own` is played with as the learner's. */
  async open(
    played: string | SimulationOwner,
    own: Readonly<Record<string, string>> = {},
  ): Promise<Simulator> {
    await this.clear();
    for (const [part, code] of Object.entries(own)) {
      const path = join(this.root, `${part}.ts`);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, code);
    }
    const exercises = Object.keys(own);
    const home = typeof played === 'string' ? exercise(played) : played;
    const order = { home, catalog, own: { root: this.root, exercises } };
    this.played = await Simulator.open(order);
    return this.played;
  }

  private async clear(): Promise<void> {
    await this.played?.close();
    this.played = undefined;
  }
}

/** So many steps. */
export function steps(count: number): SimulationInput[] {
  return Array.from({ length: count }, () => ({ do: 'step' }));
}

/** All sentences of these moments. */
export function sentencesOf(moments: readonly SimulationFrame[]): string[] {
  return moments.flatMap(({ sentences }) => sentences);
}

/** Expects that sentences like these were told in this order. */
export function expectInOrder(told: readonly string[], ...wanted: readonly RegExp[]): void {
  const order = wanted.map((each) => told.findIndex((sentence) => each.test(sentence)));
  expect(order).toEqual(order.toSorted((a, b) => a - b));
  expect(order[0]).toBeGreaterThan(0);
}

/** Plays a story: steps until something is said, a choice, steps again. Gives all that was said. */
export async function play(
  played: Simulator,
  seed: number,
  ...parts: (RegExp | string)[]
): Promise<string[]> {
  const told = sentencesOf(await played.begin(seed));
  for (const part of parts)
    if (typeof part === 'string')
      told.push(...sentencesOf(await played.send([{ do: 'choose', id: part }])));
    else told.push(...(await playUntil(played, part)));
  return told;
}

async function playUntil(played: Simulator, wanted: RegExp): Promise<string[]> {
  const told: string[] = [];
  for (let step = 0; step < 150; step++) {
    told.push(...sentencesOf(await played.send(steps(1))));
    if (told.some((sentence) => wanted.test(sentence))) return told;
  }
  throw new Error(`it was never said that ${wanted}:\n${told.join('\n')}`);
}
