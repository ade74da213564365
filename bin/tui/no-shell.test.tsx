import { afterEach, expect, it } from 'vitest';
import { typeset } from '../../content/typeset/typeset.ts';
import { plainText } from '../../text/line.ts';
import { begunProgress } from './fixture/ports.ts';
import { type Play, play } from './testing/play.tsx';

const noShell = 'There is no shell here.';
let stage: Play | undefined;
afterEach(() => stage?.end());

function openExercise(): Play {
  const place = { screen: 'exercise', id: 'etcd/watch' } as const;
  const facts = { progress: { ...begunProgress, place }, real: { noShell } };
  stage = play(facts, { columns: 200, rows: 70 });
  return stage;
}

it.each(['K', 'D', 'ctrl+z'])('without a shell, %s only says why it cannot work', async (key) => {
  const { press, picture } = openExercise();
  press(key);
  expect(await picture()).toContain(noShell);
});

it('without a shell, a scene plays, but does not lead to the cluster', async () => {
  const { press, picture } = openExercise();
  press('w');
  expect(await picture()).toContain('Your code in action');
  press('K');
  expect(await picture()).toContain(noShell);
});

it('without a shell, the footer leaves out such keys, and the help lists them apart', async () => {
  const { press, picture } = openExercise();
  expect(await picture()).not.toContain('K cluster');
  press('?');
  const [here, elsewhere] = (await picture()).split('Only in the installed course');
  expect(here).not.toContain('Ctrl+Z');
  expect(elsewhere).toContain('Ctrl+Z');
});

it('without a shell, a text says where its commands work', () => {
  const read = (block: Parameters<typeof typeset>[0]) =>
    typeset(block, { width: 100, noShell }).map(plainText);
  expect(read({ kind: 'paragraph', text: [{ text: 'Type npx course list.' }] })).toEqual([
    'Type npx course list. (Commands require the installed course.)',
  ]);
  expect(read({ kind: 'paragraph', text: [{ text: 'Read on.' }] })).toEqual(['Read on.']);
  expect(read({ kind: 'try', steps: [{ command: 'kubectl get pods', shows: [] }] })).toEqual([
    "Here's what you would run and see in the installed course.",
    '$ kubectl get pods',
  ]);
});
