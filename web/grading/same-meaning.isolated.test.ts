import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { compileFunction } from 'node:vm';
import { afterAll, describe, expect, it, vi } from 'vitest';
import {
  type CompiledFunction,
  createModuleLoader,
  transformLearnerFile,
} from '../../grader/browser.ts';
import { stripTypes } from '../../grader/engine/submission/type-stripper.ts';
import { loopGuard } from '../worker/protocol.ts';
import {
  gitConflicts,
  programs,
  syntaxErrors,
  unsupportedOnSite,
} from './testing/language-cases.ts';
import { stripTypes as stripTypesOnSite } from './type-stripper.ts';

vi.mock('../../grader/engine/submission/type-stripper.ts', { spy: true });
vi.stubGlobal(loopGuard, () => {});

const scratch = mkdtempSync(join(tmpdir(), 'course-meaning-'));
afterAll(() => rmSync(scratch, { recursive: true }));

const names = ['main.ts', 'a.ts', 'b.ts'];

function transformOnSite(file: string, text: string) {
  vi.mocked(stripTypes).mockImplementationOnce(stripTypesOnSite as never);
  return transformLearnerFile(file, text);
}

async function load(texts: readonly string[], transform: typeof transformLearnerFile) {
  const modules = await Promise.all(
    texts.map(async (text, i) => ({ file: names[i]!, ...(await transform(names[i]!, text)) })),
  );
  return createModuleLoader(
    (query) => modules[names.indexOf(basename(Object(query).specifier))],
    (code, _, parameters) => compileFunction(code, parameters) as CompiledFunction,
  ).load(modules[0]!);
}

function loadInVitest(texts: readonly string[]) {
  const dir = mkdtempSync(join(scratch, 'program-'));
  for (const [i, text] of texts.entries()) writeFileSync(join(dir, names[i]!), text);
  return import(join(dir, 'main.ts'));
}

const settle = (loading: Promise<Record<string, unknown>>) =>
  loading.then(
    ({ result }) => ({ result }),
    (error) => ({ threw: error.name }),
  );

describe.each([
  ['the installed course', transformLearnerFile],
  ['the site', transformOnSite],
])('%s', (_, transform) => {
  it.each(Object.entries(programs))('agrees with vitest on %s', async (_, texts) => {
    expect(await settle(load(texts, transform))).toEqual(await settle(loadInVitest(texts)));
  });

  it('has no `this` at the top level, as in Node', async () => {
    await expect(load(["import './a.ts';", 'this.a;'], transform)).rejects.toThrow(TypeError);
  });

  it.each(syntaxErrors)('rejects `%s` with its line', async (code) => {
    await expect(transform('main.ts', `export {};\n${code}`)).rejects.toMatchObject({ line: 2 });
  });

  it.each(Object.entries(gitConflicts))('reports a git conflict %s', async (_, code) => {
    await expect(transform('main.ts', code)).rejects.toMatchObject({
      line: 2,
      message: expect.stringContaining('unresolved git conflict'),
    });
  });

  it("doesn't mistake a comment or a template string for a git conflict", async () => {
    const markers = '\n<<<<<<< HEAD\n=======\n>>>>>>> main\n';
    const code = `/*${markers}*/ export const result = \`${markers}\`;`;
    expect((await load([code], transform)).result).toBe(markers);
    await expect(transform('main.ts', `${code}\nconst a;`)).rejects.toMatchObject({
      line: 10,
      message: expect.not.stringContaining('git'),
    });
  });
});

it.each(unsupportedOnSite)('the site rejects `%s` with its line and a way out', async (code) => {
  const text = `export const result = 1;\n${code}`;
  expect((await load([text], transformLearnerFile)).result).toBe(1);
  await expect(transformOnSite('main.ts', text)).rejects.toMatchObject({
    line: 2,
    message: expect.stringContaining('or use the installed course'),
  });
});
