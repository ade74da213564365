import { tmpdir } from 'node:os';
import { expect, it } from 'vitest';
import { courseHere } from '../testing/course-here.ts';

const types = (...args: string[]) => courseHere(tmpdir(), ['types', ...args]);

it('a name gives its declaration, and the way to the types that it names', async () => {
  const { code, out } = await types('TxnRequest');
  expect(code).toBe(0);
  expect(out).toContain('  readonly compare: readonly Compare[];');
  expect(out).toContain('npx course types Compare');
});

it('an exercise gives what its stub imports, also for programs', async () => {
  expect((await types('registry')).out).toMatch(/^ {2}RegistryWatch +A registry watch/m);
  const { exercise, imports } = JSON.parse((await types('etcd/watch', '--json')).out);
  expect(exercise).toBe('etcd/watch');
  expect(imports).toContainEqual(expect.objectContaining({ name: 'fromKey', kind: 'const' }));
});

it.each([
  ['TxnReqest', 'Did you mean TxnRequest?'],
  ['podspec', 'Did you mean PodSpec'],
  ['etcd/wach', 'Did you mean etcd/watch?'],
])('the near miss %s gets a question', async (name, question) => {
  const { code, err } = await types(name);
  expect(code).toBe(2);
  expect(err).toContain(question);
});
