import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { buildCoreBundle, entryFile } from './core-bundle.ts';
import { LearnerFileCache } from './learner-file-cache.ts';

const exercises = readCatalog(courseRoot).filter(({ id }) =>
  ['controllers/replicaset', 'scheduler/taints-tolerations'].includes(id),
);
const [first, second] = exercises;
const learnerIds = exercises.map(({ id }) => id);
let root: string;
let files: LearnerFileCache;

const save = (file: string, text: string) => writeFileSync(join(root, file), text);
beforeEach(() => {
  root = createTempDir('course-taken-');
  for (const folder of ['controllers', 'scheduler']) mkdirSync(join(root, folder));
  for (const { file } of exercises)
    save(file, `import './more.ts'; export const from = 'the first text';`);
  for (const folder of ['controllers', 'scheduler']) save(`${folder}/more.ts`, 'export {};');
  files = new LearnerFileCache(root);
});

async function readPart(id: string): Promise<string> {
  const { importModule } = await buildCoreBundle('', { exercises, learnerIds, files });
  const response = await importModule(entryFile, id);
  return 'code' in response ? response.code : JSON.stringify(response);
}

it("reloads one file without picking up another that's half-finished", async () => {
  await readPart(first!.id);
  save(first!.file, 'export const = ;');
  save(second!.file, `export const from = 'the second text';`);
  await files.reload([second!], async () => {
    expect(await readPart(second!.id)).toContain('the second text');
    expect(await readPart(first!.id)).toContain('the first text');
  });
});

it('keeps the previous file if the cluster fails to start with the new one', async () => {
  await readPart(first!.id);
  save(first!.file, `export const from = 'the second text';`);
  const start = async () => {
    await readPart(first!.id);
    throw new Error('it does not start');
  };
  await expect(files.reload([first!], start)).rejects.toThrow('it does not start');
  expect(await readPart(first!.id)).toContain('the first text');
});

it("resolves each part's imports relative to its own file", async () => {
  for (const { file } of exercises) save(file, "export * from './more.ts';");
  const { importModule } = await buildCoreBundle('', { exercises, learnerIds, files });
  for (const { file } of exercises)
    expect(await importModule(file, './more.ts')).toMatchObject({
      file: file.replace(/[^/]+$/, 'more.ts'),
    });
});

it('gives a part that imports another one the version that the cluster runs', async () => {
  await readPart(first!.id);
  const specifier = `../${first!.file}`;
  save(first!.file, `export const from = 'the second text';`);
  save(second!.file, `export * from '${specifier}';`);
  await files.reload([second!], async () => {});
  const { importModule } = await buildCoreBundle('', { exercises, learnerIds, files });
  expect(await importModule(second!.file, specifier)).toMatchObject({
    code: expect.stringContaining('the first text'),
  });
});
