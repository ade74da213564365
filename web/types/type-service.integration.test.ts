import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import {
  portableExpressions,
  unportableExpressions,
} from '../../grader/boundary/realm/testing/built-ins.ts';
import { createRealm } from '../../grader/boundary/realm/testing/create-realm.ts';
import { courseRoot, findTypeErrors } from '../../grader/index.ts';
import { defineSample } from '../../test/support/nightly.ts';
import { readDeclarations } from './read-declarations.ts';
import { TypeService } from './type-service.ts';

const service = new TypeService(readDeclarations());
const realm = createRealm();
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

const catalog = readCatalog(courseRoot);
const tierOf = defineSample(
  catalog.map(({ id }) => id),
  ['start/warm-up', 'etcd/mvcc-store', 'controllers/replicaset'],
);

for (const { id, dir } of catalog)
  it(`finds no type errors in the stub or reference solution of ${id}`, tierOf(id), () => {
    const reference = join(courseRoot, 'grader/answer-keys', id, 'reference.ts');
    for (const file of [join(dir, 'stub.ts'), reference])
      expect(check(readFileSync(file, 'utf8')), file).toEqual([]);
  });

async function checkInInstalledCourse(text: string): Promise<string[]> {
  const folder = mkdtempSync(join(tmpdir(), 'course-types-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'file.ts'), text);
  const errors = (await findTypeErrors(folder, ['file.ts']))!.get('file.ts')!;
  return errors.map(({ at, message }) => `${at.line}:${at.column} ${message}`);
}

it('reports the same errors as the installed course', async () => {
  const text = `import type { Pod } from 'course/kit';
export const name = (pod: Pod): string => pod.metdata;
export const first: number = [1].toSorted()[0];
export const loose = (what) => console.log(what, document, process);`;
  const installed = await checkInInstalledCourse(text);
  expect(installed).toHaveLength(4);
  expect(check(text)).toEqual(installed);
});

it('accepts the newer features that a workspace declares, like the installed course', async () => {
  const text = [...portableExpressions, '/[\\p{L}--b]/v'].join(';\n');
  expect([check(text), await checkInInstalledCourse(text)]).toEqual([[], []]);
});

it('rejects the other features, like the installed course', async () => {
  const text = unportableExpressions.join(';\n');
  for (const errors of [check(text), await checkInInstalledCourse(text)])
    expect(errors.map((error) => Number.parseInt(error, 10))).toEqual(
      unportableExpressions.map((_, i) => i + 1),
    );
});

it.each([
  ...'globalThis Array Error Iterator Map Math Object Promise RegExp String Symbol URL'.split(' '),
  ...['[]', "''", '/a/', '[].values()', 'new Map()', 'new WeakMap()', 'new Set()'],
  ...["new URL('a:')", 'new URLSearchParams()'],
])('suggests only members of %s that exist in a sandbox', (value) => {
  const names = service
    .suggest(open(`(${value}).|`))
    .map(({ name }) => name)
    // These stand for `[Symbol.…]` and for an iterator's optional methods.
    .filter((name) => !['Symbol', 'return', 'throw'].includes(name));
  expect(names.length).toBeGreaterThan(3);
  const missing = `${JSON.stringify(names)}.filter((name) => !(name in Object(${value}))).join()`;
  expect(realm(missing)).toBe('');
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
