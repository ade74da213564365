import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, it, vi } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot, openGrader } from '../../grader/index.ts';
import { takeCarriedSource } from './carry-over.ts';
import { formatChooseNode, indexLines } from './playground/frame.ts';
import { spreadsEvenly } from './playground/spreads-evenly.ts';
import { readSavedFunction, saveFunction } from './saved-function.ts';

vi.mock('../storage/database.ts', () => ({ storageName: () => 'course /' }));

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'start/warm-up')!;
const stub = readFileSync(join(courseRoot, 'exercises/start/warm-up/stub.ts'), 'utf8');
const root = mkdtempSync(join(tmpdir(), 'course-carry-over-'));
const grader = await openGrader();
const solution = formatChooseNode('ready.sort((a, b) => a.pods - b.pods); const index = 0;');

beforeEach(() => {
  const items = new Map<string, string>();
  vi.stubGlobal('localStorage', { getItem: items.get.bind(items), setItem: items.set.bind(items) });
});

afterAll(async () => {
  vi.unstubAllGlobals();
  await grader.close();
  rmSync(root, { recursive: true });
});

function carry(code: string): string | undefined {
  saveFunction({ code, isCarried: false });
  return takeCarriedSource(stub);
}

it.each(
  Object.entries({
    'an edited preset': solution,
    'an exported function': `export ${solution}`,
    'a default export': `export default ${solution}`,
    'a function below a commented-out one': `/*\n${formatChooseNode()}\n*/\n${solution} // done`,
    'a function with its own type': `type NodeLoad = { name: string; pods: number; ready: boolean }\n${solution}`,
    'an untyped arrow function between helpers': `const isReady = n => n.ready
const chooseNode = nodes => nodes.filter(isReady).sort(byPods)[0]?.name ?? null
function byPods(a, b) { return a.pods - b.pods }`,
    'a typed arrow function that breaks ties at random': `export const chooseNode = (nodes: NodeLoad[]): string | null => {
  const ready = nodes.filter((node) => node.ready);
  const best = ready.filter((node) => ready.every(({ pods }) => node.pods <= pods));
  return best[Math.floor(Math.random() * best.length)]?.name ?? null;
};`,
  }),
)('%s earns praise, and then passes the warm-up', async (_, code) => {
  expect(await spreadsEvenly(code)).toBe(true);
  const source = carry(code)!;
  expect(source).toMatch(/^export interface NodeLoad.*its name\. \*\/\nexport \w+ chooseNode/s);
  mkdirSync(join(root, 'start'), { recursive: true });
  writeFileSync(join(root, 'start/warm-up.ts'), source);
  expect(await grader.grade({ exercise, root })).toMatchObject({ status: 'passed' });
});

it('carries a function only once, and keeps it for the front page', () => {
  expect(carry(solution)).toContain(solution);
  expect(takeCarriedSource(stub)).toBeUndefined();
  expect(readSavedFunction()?.code).toBe(solution);
});

it('carries unfinished work', () => {
  expect(carry(formatChooseNode('const index = ready.findIndex('))).toContain('ready.findIndex(');
});

it("doesn't carry a preset, or code without the function", () => {
  const presets = Object.values(indexLines).map((line) => formatChooseNode(`${line}\n`));
  for (const code of [...presets, '', 'hello']) expect(carry(code)).toBeUndefined();
});

it('carries nothing if storage is blocked', () => {
  vi.stubGlobal('localStorage', undefined);
  expect(carry(solution)).toBeUndefined();
});
