import { expect, it } from 'vitest';
import { updateStep } from './update-plan.ts';

const link = ' * https://github.com/etcd-io/etcd/blob/v3.4.23/lease/lessor.go\n';
const code = 'export function grant() {\n  return 0;\n}\n\nconst a = 1;\nconst b = 2;\n';
const given = `/**\n * Settled by: lease/lessor.go.\n */\n${code}`;
const fresh = given.replace(' */', `${link} */`);

it.each([given, given.replace('return 0', 'return 1'), null])(
  'a stub that has only got a link is no news for the file %j',
  (mine) => {
    expect(updateStep({ given, mine, fresh })).toEqual({ kind: 'current' });
  },
);

it('a new link does not keep other changes from a learner who has deleted its comment', () => {
  const more = 'export const most = 3;\n';
  expect(updateStep({ given, mine: code, fresh: fresh + more })).toEqual({
    kind: 'merged',
    text: code + more,
  });
});
