import { afterEach, expect, it } from 'vitest';
import { typeset } from '../../content/typeset/typeset.ts';
import { plainText } from '../../text/line.ts';
import { partialProgress } from './fixture/ports.ts';
import { renderApp, type TestApp } from './testing/render-app.tsx';

const noShellMessage = 'There is no shell here.';
let app: TestApp | undefined;
afterEach(() => app?.unmount());

function openExercise(): TestApp {
  const place = { screen: 'exercise', id: 'etcd/watch' } as const;
  const options = { progress: { ...partialProgress, place }, real: { noShellMessage } };
  app = renderApp(options, { columns: 200, rows: 70 });
  return app;
}

it.each(['K', 'D', 'ctrl+z'])(
  "without a shell, %s only explains why it's unavailable",
  async (key) => {
    const { press, lastFrame } = openExercise();
    press(key);
    expect(await lastFrame()).toContain(noShellMessage);
  },
);

it("without a shell, a scene plays but can't open the cluster screen", async () => {
  const { press, lastFrame } = openExercise();
  press('w');
  expect(await lastFrame()).toContain('Your code in action');
  press('K');
  expect(await lastFrame()).toContain(noShellMessage);
});

it('without a shell, keys that need one are hidden from the footer and listed separately in the help', async () => {
  const { press, lastFrame } = openExercise();
  expect(await lastFrame()).not.toContain('K cluster');
  press('?');
  const [available, unavailable] = (await lastFrame()).split('Only in the installed course');
  expect(available).not.toContain('Ctrl+Z');
  expect(unavailable).toContain('Ctrl+Z');
});

it('without a shell, text that mentions commands says where to run them', () => {
  const render = (block: Parameters<typeof typeset>[0]) =>
    typeset(block, { width: 100, noShellMessage }).map(plainText);
  expect(render({ kind: 'paragraph', text: [{ text: 'Type npx course list.' }] })).toEqual([
    'Type npx course list. (Commands require the installed course.)',
  ]);
  expect(render({ kind: 'paragraph', text: [{ text: 'Read on.' }] })).toEqual(['Read on.']);
  expect(render({ kind: 'try', steps: [{ command: 'kubectl get pods', shows: [] }] })).toEqual([
    "Here's what you would run and see in the installed course.",
    '$ kubectl get pods',
  ]);
});
