// What a learner's editor and its assistant do with a new workspace.
import { readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript-6';
import { beforeEach, expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import * as kit from '../../../libraries/kit/index.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';

const id = 'scheduler/node-resources-fit';
let dir: string;
const run = (...args: string[]) => runCourseInProcess(dir, args);
const read = (file: string) => readFileSync(join(dir, file), 'utf8');

beforeEach(async () => {
  dir = createTempDir('desk ');
  await run('init', '.');
});

function createLanguageService(): ts.LanguageService {
  const { options, fileNames } = ts.parseJsonConfigFileContent(
    JSON.parse(read('tsconfig.json')),
    ts.sys,
    dir,
  );
  return ts.createLanguageService({
    ...ts.sys,
    useCaseSensitiveFileNames: () => true,
    getCurrentDirectory: () => dir,
    getCompilationSettings: () => options,
    getScriptFileNames: () => fileNames,
    getScriptVersion: () => '1',
    getScriptSnapshot: (path) => ts.ScriptSnapshot.fromString(ts.sys.readFile(path) ?? ''),
    getDefaultLibFileName: ts.getDefaultLibFilePath,
  });
}

it.each(['typescript', 'js/ts'])(
  'auto-imports only the values that the grader has, as %s',
  (section) => {
    const prefix = `${section}.preferences.`;
    const preferences = Object.fromEntries(
      Object.entries(JSON.parse(read('.vscode/settings.json'))).map(([key, value]) => [
        key.replace(prefix, ''),
        value,
      ]),
    );
    const path = join(dir, 'start/warm-up.ts');
    writeFileSync(path, 'export const value = ');
    const { entries } = createLanguageService().getCompletionsAtPosition(path, 21, {
      ...preferences,
      includeCompletionsForModuleExports: true,
      allowIncompleteCompletions: true,
      includeCompletionsWithInsertText: true,
    })!;
    const fromCourse = entries.filter(({ source }) => source?.includes('course'));
    expect(fromCourse.map(({ name }) => name)).toContain('seededRandom');
    expect(fromCourse.filter(({ name }) => !(name in kit)).map(({ name }) => name)).toEqual([]);
  },
);

it("doesn't count a stub as started after its imports were organized", async () => {
  const service = createLanguageService();
  const before = (await run('list', '--json')).out;
  const files = service.getProgram()!.getRootFileNames();
  const edits = files.flatMap((fileName) =>
    service.organizeImports({ type: 'file', fileName }, {}, {}),
  );
  for (const { fileName, textChanges } of edits) {
    const text = textChanges.reduceRight(
      (code, { span, newText }) =>
        code.slice(0, span.start) + newText + code.slice(span.start + span.length),
      readFileSync(fileName, 'utf8'),
    );
    writeFileSync(fileName, text);
  }
  expect(edits.length).toBeGreaterThan(20);
  expect((await run('list', '--json')).out).toBe(before);
});

it('lets a tutor read the opened hints of the current exercise, without opening another', async () => {
  await run('grade', id);
  expect((await run('hint', '--opened')).out).toContain(`No hints have been opened for ${id}`);
  await run('hint');
  const opened = await run('hint', '--opened');
  expect(opened.out.match(/hint \d of/g)).toEqual(['hint 1 of']);
  expect((await run('hint')).out).toContain('hint 2 of');
});

it.each(['brief', 'trace', 'diff'])('runs %s on the current exercise', async (command) => {
  await run('grade', id);
  expect(await run(command)).toEqual(await run(command, id));
});

it("points out code below the stub's throw", async () => {
  writeFileSync(
    join(dir, `${id}.ts`),
    read(`${id}.ts`).replace(/throw new NotImpl.*/, '$&\n  return [];'),
  );
  expect((await run('grade', id)).out).toContain('This code never runs');
});

it('rejects a huge file by its size', async () => {
  truncateSync(join(dir, `${id}.ts`), 150_000_000);
  expect(await run('grade', id)).toMatchObject({
    code: 1,
    out: expect.stringContaining('the limit is'),
  });
});
