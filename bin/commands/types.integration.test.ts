import { tmpdir } from 'node:os';
import { expect, it } from 'vitest';
import { runCourseInProcess } from '../testing/run-course-in-process.ts';

const types = (...args: string[]) => runCourseInProcess(tmpdir(), ['types', ...args]);

it("prints a type's declaration and how to look up the types it uses", async () => {
  const { code, out } = await types('TxnRequest');
  expect(code).toBe(0);
  expect(out).toContain('  readonly compare: readonly Compare[];');
  expect(out).toContain('npx course types Compare');
});

it("lists the imports of an exercise's stub, as text or JSON", async () => {
  expect((await types('registry')).out).toMatch(/^ {2}RegistryWatch +A registry watch/m);
  const { exercise, imports } = JSON.parse((await types('etcd/watch', '--json')).out);
  expect(exercise).toBe('etcd/watch');
  expect(imports).toContainEqual(expect.objectContaining({ name: 'fromKey', kind: 'const' }));
});

it.each([
  ['TxnReqest', 'Did you mean TxnRequest?'],
  ['podspec', 'Did you mean PodSpec'],
  ['etcd/wach', 'Did you mean etcd/watch?'],
])('suggests a correction for %s', async (name, suggestion) => {
  const { code, err } = await types(name);
  expect(code).toBe(2);
  expect(err).toContain(suggestion);
});
