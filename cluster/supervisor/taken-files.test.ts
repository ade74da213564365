import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { buildCoreBundle, entryFile } from './core-bundle.ts';
import { TakenFiles } from './taken-files.ts';

const exercises = readCatalog(courseRoot).filter(({ id }) =>
  ['controllers/replicaset', 'scheduler/taints-tolerations'].includes(id),
);
const [first, second] = exercises;
const own = exercises.map(({ id }) => id);
let root: string;
let files: TakenFiles;

const save = (file: string, text: string) => writeFileSync(join(root, file), text);
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'course-taken-'));
  for (const folder of ['controllers', 'scheduler']) mkdirSync(join(root, folder));
  for (const { file } of exercises)
    save(file, `import './more.ts'; export const from = 'the first text';`);
  for (const folder of ['controllers', 'scheduler']) save(`${folder}/more.ts`, 'export {};');
  files = new TakenFiles(root);
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

async function readPart(id: string): Promise<string> {
  const { module } = await buildCoreBundle('', { exercises, learnerIds: own, files });
  const answer = await module(entryFile, id);
  return 'code' in answer ? answer.code : JSON.stringify(answer);
}

it('a file that is saved half done does not stop the cluster from taking another one', async () => {
  await readPart(first!.id);
  save(first!.file, 'export const = ;');
  save(second!.file, `export const from = 'the second text';`);
  await files.renew(second!, async () => {
    expect(await readPart(second!.id)).toContain('the second text');
    expect(await readPart(first!.id)).toContain('the first text');
  });
});

it('when the cluster does not start with a new file, it keeps the one before', async () => {
  await readPart(first!.id);
  save(first!.file, `export const from = 'the second text';`);
  const start = async () => {
    await readPart(first!.id);
    throw new Error('it does not start');
  };
  await expect(files.renew(first!, start)).rejects.toThrow('it does not start');
  expect(await readPart(first!.id)).toContain('the first text');
});

it('each part imports the files beside it', async () => {
  const { module } = await buildCoreBundle('', { exercises, learnerIds: own, files });
  for (const { file } of exercises)
    expect(await module(file, './more.ts')).toMatchObject({
      file: file.replace(/[^/]+$/, 'more.ts'),
    });
});
