// A course update merges changes to an exercise's stub into the learner's file. A new link to
// upstream source doesn't count as a change, so the file stays `current` and is left alone. A
// `learnerText` of null means that the learner deleted the file.
import { expect, it } from 'vitest';
import { chooseUpdateStep } from './update-plan.ts';

const link = ' * https://github.com/etcd-io/etcd/blob/v3.4.23/lease/lessor.go\n';
const code = 'export function grant() {\n  return 0;\n}\n\nconst a = 1;\nconst b = 2;\n';
const oldStub = `/**\n * Settled by: lease/lessor.go.\n */\n${code}`;
const newStub = oldStub.replace(' */', `${link} */`);

it.each([oldStub, oldStub.replace('return 0', 'return 1'), null])(
  "needs no update if the stub only gained a link and the learner's file is %j",
  (learnerText) => {
    expect(chooseUpdateStep({ oldStub, learnerText, newStub })).toEqual({ kind: 'current' });
  },
);

it('merges other changes if the learner deleted the comment that gained a link', () => {
  const addedCode = 'export const most = 3;\n';
  expect(chooseUpdateStep({ oldStub, learnerText: code, newStub: newStub + addedCode })).toEqual({
    kind: 'merged',
    text: code + addedCode,
  });
});
