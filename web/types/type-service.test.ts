import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot, findTypeErrors } from '../../grader/index.ts';
import { splitCases } from '../../test/support/nightly.ts';
import { readDeclarations } from './read-declarations.ts';
import { TypeService } from './type-service.ts';

const service = new TypeService(readDeclarations());
const path = '/my-cluster/part/file.ts';

/** Opens a text, and returns the offset of its `|` cursor marker. */
function open(text: string, others = {}): number {
  service.open(path, { ...others, [path]: text.replace('|', '') });
  return text.indexOf('|');
}

function check(text: string): string[] {
  service.open(path, { [path]: text });
  return service
    .check()
    .map(({ line, column, code, message }) => `${line}:${column} TS${code}: ${message}`);
}

for (const [{ id, dir }, options] of splitCases(readCatalog(courseRoot), 3))
  it(`finds no type errors in the stub or reference solution of ${id}`, options, () => {
    const reference = join(courseRoot, 'grader/answer-keys', id, 'reference.ts');
    for (const file of [join(dir, 'stub.ts'), reference])
      expect(check(readFileSync(file, 'utf8')), file).toEqual([]);
  });

it('reports the same errors as the installed course', async () => {
  const text = `import type { Pod } from 'course/kit';
export const name = (pod: Pod): string => pod.metdata;
export const first: number = [1].toSorted()[0];
export const loose = (what) => console.log(what, document, process);`;
  const folder = mkdtempSync(join(tmpdir(), 'course-types-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'file.ts'), text);
  const installed = (await findTypeErrors(folder, ['file.ts']))!.get('file.ts')!;
  expect(installed).toHaveLength(4);
  expect(check(text)).toEqual(
    installed.map(({ at, message }) => `${at.line}:${at.column} ${message}`),
  );
});

it('picks up changes to an imported file', () => {
  const text = "import { size } from '../own.ts'; size.toFixed();";
  open(text, { '/my-cluster/own.ts': 'export const size = 1;' });
  expect(service.check()).toEqual([]);
  open(text, { '/my-cluster/own.ts': 'export const size = true;' });
  expect(service.check()).toMatchObject([{ code: 2339 }]);
  open(text);
  expect(service.check()).toMatchObject([{ code: 2307 }]);
});

it("completes the kit's fields, with `?.` if the object may be undefined", () => {
  const at = open("import type { Pod } from 'course/kit'; (pods: Pod[]) => pods.at(0).|");
  expect(service.suggest(at).find(({ name }) => name === 'spec')?.edit).toEqual({
    from: at - 1,
    text: '?.spec',
  });
});

it('describes a name with its doc comment', () => {
  const { declaration, comment } = service.describe(open('/** In Pods. */ let size = 1; si|ze;'))!;
  expect(declaration.map(({ text }) => text).join('')).toBe('let size: number');
  expect(comment).toBe('In Pods.');
});
