import { expect, it } from 'vitest';
import { diffMutation, listMutations } from './mutations.ts';
import { Program } from './program.ts';

it.each([
  ['return all.some(isUp);', 'return all.some(isUp);', 'return all.every(isUp);'],
  ['return all\n  .flat()\n  .some(isUp);', '.some(isUp);', '.every(isUp);'],
  ['return a &&\n  b;', 'return a && b;', 'return a;'],
  ['if (a) save();', 'if (a) save();', 'if (a) {}'],
  ['save();', 'save();', ''],
])('shows %j before and after a mistake', (body, before, after) => {
  const program = new Program(`function f() {\n${body}\n}`);
  expect(listMutations(program).map((each) => diffMutation(program, each))).toContainEqual([
    before,
    after,
  ]);
});
