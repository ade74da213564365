import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCatalog } from '../../../../exercises/catalog.ts';
import {
  listStubVersions,
  readStubHistory,
  stubHistoryFile,
} from '../../../../exercises/stub-updates/index.ts';
import { courseRoot } from '../../../../grader/course-root.ts';
import { decodeText } from '../../../../text/index.ts';
import { getStub, isUnchangedStub } from './stubs.ts';

const catalog = readCatalog(courseRoot);
const history = readStubHistory(join(courseRoot, 'exercises', stubHistoryFile));
const exercise = catalog.find(({ id }) => id === 'scheduler/taints-tolerations')!;
const stub = getStub(exercise).text;

it('recognizes the stubs of every release', () => {
  const missed = catalog.filter((one) =>
    listStubVersions(history, one.file).some((text) => !isUnchangedStub(text, one)),
  );
  expect(missed.map(({ id }) => id)).toEqual([]);
});

it.each([
  ['CRLF and a BOM', Buffer.from(`\uFEFF${stub.replaceAll('\n', '\r\n')}`)],
  ['UTF-16', Buffer.from(`\uFEFF${stub}`, 'utf16le')],
  ['tabs and no semicolons', Buffer.from(stub.replace(/^ +/gm, '\t').replace(/;$/gm, ''))],
  ['no unused imports', Buffer.from(stub.replace(/^import [^;]*;/m, ''))],
])('recognizes a stub that was saved with %s', (_, bytes) => {
  expect(bytes.toString()).not.toBe(stub);
  expect(isUnchangedStub(decodeText(bytes), exercise)).toBe(true);
});

it.each([
  ['a statement', `${stub}\nlet count = 0;`],
  ['an import of their own', `import './mine.ts';\n${stub}`],
])('takes a stub with %s for work', (_, text) => {
  expect(isUnchangedStub(text, exercise)).toBe(false);
});
