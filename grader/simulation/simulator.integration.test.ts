import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../course-root.ts';
import { MissingPartError } from './missing-part-error.ts';
import { SimulationClosedError } from './simulation-errors.ts';
import type { SimulationFrame, SimulationInput } from './simulation-frame.ts';
import { Simulator } from './simulator.ts';
import { steps } from './testing/simulation-harness.ts';

const catalog = readCatalog(courseRoot);
const store = catalog.find(({ id }) => id === 'etcd/mvcc-store')!;
const reference = readFileSync(join(store.answerKey, 'reference.ts'), 'utf8');
const choose = (id: string): SimulationInput => ({ do: 'choose', id });
const pictureText = ({ picture }: SimulationFrame) =>
  picture.map((line) => line.map((span) => span.text).join('')).join('\n');

let simulator: Simulator | undefined;
let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'course-simulation-'));
});
afterEach(async () => {
  await simulator?.close();
  simulator = undefined;
  rmSync(root, { recursive: true, force: true });
});

const open = async () => {
  simulator = await Simulator.open({ owner: store, catalog });
  return simulator;
};
/** Opens the simulation with `code` as the learner's file. */
const openWithLearnerFile = async (code: string, timeLimitMs = store.timeLimitMs) => {
  const path = join(root, store.file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, code);
  const own = { root, exercises: [store.id] };
  const owner = { ...store, timeLimitMs };
  simulator = await Simulator.open({ owner, catalog: [owner], own });
  return simulator;
};
/** Opens the simulation with a mutated reference solution as the learner's file. */
const openMutated = (find: string, replace: string, timeLimitMs?: number) => {
  expect(reference).toContain(find);
  return openWithLearnerFile(
    reference.replace(find, () => replace),
    timeLimitMs,
  );
};

describe('a simulation with the reference solution', () => {
  it('advances step by step and applies choices', async () => {
    const opened = await open();
    const [first] = await opened.begin(1);
    expect(first).toMatchObject({ over: null, failed: false });
    expect(first!.sentences[0]).toContain('revision 1');
    const frames = await opened.applyInputs([...steps(3), choose('put-web')]);
    expect(frames).toHaveLength(4);
    expect(frames.at(-1)!.sentences[0]).toMatch(/^You put web=\S+ That creates revision \d+/);
    expect(pictureText(frames.at(-1)!)).toContain('web=');
  });

  it("doesn't continue the run of a closed simulator", async () => {
    await (await open()).begin(1);
    await simulator!.close();
    expect(await (await open()).applyInputs(steps(1))).toEqual([]);
  });

  it('is deterministic for a seed and inputs, and differs for another seed', async () => {
    const opened = await open();
    const inputs = [...steps(9), choose('delete-db'), ...steps(9)];
    const firstRun = await opened.begin(5, inputs);
    expect(await opened.begin(5, inputs)).toEqual(firstRun);
    expect(await opened.begin(6, inputs)).not.toEqual(firstRun);
  });

  it('explains an unknown or unavailable choice', async () => {
    const opened = await open();
    await opened.begin(1);
    const [unknown] = await opened.applyInputs([choose('fly')]);
    expect(unknown!.sentences).toEqual(["There's no choice named fly right now."]);
    const [, rejected] = await opened.applyInputs([
      choose('compact-newest'),
      choose('compact-newest'),
    ]);
    expect(rejected!.sentences[0]).toMatch(/^Not available right now: compact at 1, the latest\. /);
  });
});

describe('a simulation with the learner’s file', () => {
  it('plays the same as with the reference if the file is correct', async () => {
    const inputs = [...steps(20), choose('compact-half'), ...steps(5)];
    const own = await (await openWithLearnerFile(reference)).begin(3, inputs);
    await simulator!.close();
    expect(own).toEqual(await (await open()).begin(3, inputs));
  });

  it('stops with the location where the file threw', async () => {
    const stub = readFileSync(join(store.dir, 'stub.ts'), 'utf8');
    const line = stub.split('\n').findIndex((each) => each.includes("'step 5: changes'")) + 1;
    const [only, ...more] = await (await openWithLearnerFile(stub)).begin(1, steps(3));
    expect(more).toEqual([]);
    expect(only).toMatchObject({ failed: true, choices: [] });
    expect(only!.over).toContain('your code threw NotImplemented');
    expect(only!.sentences).toContainEqual(`This happened in ${store.file}, line ${line}.`);
    expect(await simulator!.applyInputs(steps(1))).toEqual([]);
  });

  it.each([
    ['loops forever', 'for (;;);', /your code timed out/],
    [
      'blocks forever',
      'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);',
      /timed out/,
    ],
    ['exits its process', 'process.exit(0);', /your code terminated its own process/],
    [
      'runs out of memory',
      'const eaten: number[][] = []; for (;;) eaten.push(new Array(1e6).fill(1));',
      /your code/,
    ],
  ])('stops with an explanation when the file %s', async (_, statement, message) => {
    const opened = await openMutated(
      '    const { kvs } = this.range(',
      `    ${statement}\n    const { kvs } = this.range(`,
      500,
    );
    const [first, second] = await opened.begin(1, [choose('delete-db')]);
    expect(first!.over).toBeNull();
    expect(second).toMatchObject({ failed: true });
    expect(second!.over).toMatch(message);
    expect(pictureText(second!)).toBe(pictureText(first!));
  });

  it('stops with an explanation when the file returns an unusable value', async () => {
    const opened = await openMutated(
      '    return answerRange(',
      '    return { revision: 1, kv: [] }; answerRange(',
    );
    const [only] = await opened.begin(1);
    expect(only).toMatchObject({ failed: true });
    expect(only!.over).toContain("it can't use what your code returned");
  });

  it('escapes terminal control characters from the file', async () => {
    const opened = await openMutated(
      '      value,\n      createRevision',
      "      value: value + '\\x1b[2J\\n\\u202e',\n      createRevision",
    );
    const frames = await opened.begin(1, [choose('put-web'), choose('read-newest')]);
    // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what we're checking for
    expect(JSON.stringify(frames)).not.toMatch(/[\u0000-\u001f\u202e]/);
    expect(pictureText(frames.at(-1)!)).toContain('\\u001b[2J');
  });

  it('starts each run in a fresh process', async () => {
    const counting = `let puts = 0;\n${reference.replace('    this.#history.push({\n      key,\n      value,', '    puts += 1;\n    this.#history.push({\n      key,\n      value: String(puts),')}`;
    const opened = await openWithLearnerFile(counting);
    const inputs = [choose('put-web'), choose('put-web')];
    const firstRun = await opened.begin(1, inputs);
    expect(pictureText(firstRun.at(-1)!)).toContain('web=2');
    expect(await opened.begin(1, inputs)).toEqual(firstRun);
  });

  it('can be closed while the file is in an endless loop', async () => {
    const looping = await openWithLearnerFile(
      'export class MvccStore {\n  constructor() {\n    for (;;);\n  }\n}\n',
      60_000,
    );
    const rejected = expect(looping.begin(1)).rejects.toThrow(SimulationClosedError);
    await looping.close();
    await rejected;
    await expect(looping.begin(1)).rejects.toThrow(SimulationClosedError);
  });

  it.each([
    ['is missing', null, /is missing/],
    ['has a syntax error', 'class {', /etcd\/mvcc-store\.ts:1:\d+/],
  ])('fails to open when the file %s', async (_, code, message) => {
    const opening =
      code === null
        ? Simulator.open({ owner: store, catalog, own: { root, exercises: [store.id] } })
        : openWithLearnerFile(code);
    const error = await opening.catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(MissingPartError);
    expect(error).toMatchObject({ isLearnerFile: true, message: expect.stringMatching(message) });
  });
});
