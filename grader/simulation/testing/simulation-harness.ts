import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect } from 'vitest';
import { type Exercise, readCatalog, type SimulationOwner } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../course-root.ts';
import type { SimulationFrame, SimulationInput } from '../simulation-frame.ts';
import { Simulator } from '../simulator.ts';

const catalog = readCatalog(courseRoot);

export function getExercise(id: string): Exercise {
  return catalog.find((each) => each.id === id)!;
}

/** Returns the source of an exercise's reference solution. */
export function readReference(id: string): string {
  return readFileSync(join(getExercise(id).answerKey, 'reference.ts'), 'utf8');
}

/** Opens simulations for tests, one at a time, with a temporary workspace for each test. */
export class SimulationHarness {
  private root = '';
  private current: Simulator | undefined;

  constructor() {
    beforeEach(() => {
      this.root = mkdtempSync(join(tmpdir(), 'course-stories-'));
    });
    afterEach(async () => {
      await this.clear();
      rmSync(this.root, { recursive: true, force: true });
    });
  }

  /** The most recently opened simulator. */
  get simulator(): Simulator {
    return this.current!;
  }

  /**
   * Opens a simulation and closes the previous one. `learnerFiles` maps exercise ids to the source
   * to use as the learner's file.
   */
  async open(
    simulation: string | SimulationOwner,
    learnerFiles: Readonly<Record<string, string>> = {},
  ): Promise<Simulator> {
    await this.clear();
    for (const [part, code] of Object.entries(learnerFiles)) {
      const path = join(this.root, `${part}.ts`);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, code);
    }
    const exercises = Object.keys(learnerFiles);
    const owner = typeof simulation === 'string' ? getExercise(simulation) : simulation;
    const request = { owner, catalog, own: { root: this.root, exercises } };
    this.current = await Simulator.open(request);
    return this.current;
  }

  private async clear(): Promise<void> {
    await this.current?.close();
    this.current = undefined;
  }
}

/** Returns `count` step inputs. */
export function steps(count: number): SimulationInput[] {
  return Array.from({ length: count }, () => ({ do: 'step' }));
}

/** Returns the narration of all the frames. */
export function getSentences(frames: readonly SimulationFrame[]): string[] {
  return frames.flatMap(({ sentences }) => sentences);
}

/** Asserts that the narration has sentences matching the patterns, in this order. */
export function expectInOrder(narration: readonly string[], ...patterns: readonly RegExp[]): void {
  const positions = patterns.map((each) => narration.findIndex((sentence) => each.test(sentence)));
  expect(positions).toEqual(positions.toSorted((a, b) => a - b));
  expect(positions[0]).toBeGreaterThan(0);
}

/**
 * Plays a script and returns the narration. A string picks that choice, and a pattern steps until a
 * sentence matches it.
 */
export async function play(
  simulator: Simulator,
  seed: number,
  ...script: (RegExp | string)[]
): Promise<string[]> {
  const narration = getSentences(await simulator.begin(seed));
  for (const action of script) {
    if (typeof action === 'string')
      narration.push(...getSentences(await simulator.applyInputs([{ do: 'choose', id: action }])));
    else narration.push(...(await playUntil(simulator, action)));
  }
  return narration;
}

async function playUntil(simulator: Simulator, pattern: RegExp): Promise<string[]> {
  const narration: string[] = [];
  for (let step = 0; step < 150; step++) {
    narration.push(...getSentences(await simulator.applyInputs(steps(1))));
    if (narration.some((sentence) => pattern.test(sentence))) return narration;
  }
  throw new Error(`no sentence matched ${pattern}:\n${narration.join('\n')}`);
}
