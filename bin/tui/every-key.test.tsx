import { afterEach, expect, it } from 'vitest';
import { type AppState, factsOf, frontScreen, modeOf, pressKey } from './app-state.ts';
import { fixtureCluster } from './fixture/cluster.ts';
import { begunProgress, type FixtureFacts } from './fixture/ports.ts';
import { begunRecord, brokenRecord, failedRecord, passedRecord } from './fixture/records.ts';
import type { Mode } from './input/key-context.ts';
import { footerBindings } from './input/key-help.ts';
import { stripStyles } from './testing/recording-frame-buffer.ts';
import { large, narrow, renderApp, small, type TestApp } from './testing/render-app.tsx';
import { createStateRenderer } from './testing/state-renderer.tsx';

let stage: TestApp;
let canvas: ReturnType<typeof createStateRenderer> | undefined;
afterEach(() => {
  canvas?.unmount();
  canvas = undefined;
});

const at = (screen: 'lesson' | 'exercise', id: string, passed = false) => ({
  progress: {
    ...begunProgress,
    // Who has finished what is at hand would see what comes next.
    current: null,
    ...(passed ? {} : { exercises: {} }),
    place: { screen, id },
  },
});
const exercise = (passed = false) => at('exercise', 'etcd/mvcc-store', passed);
const lesson = at('lesson', 'etcd/revisions');
type Press = string | (() => void);
const saveAndGrade = (record: typeof failedRecord) => () => {
  stage.ports.save();
  stage.ports.verdict(record);
};

const reachGoal = () => {
  stage.ports.goals.missing = undefined;
  stage.ports.pass();
};

const cluster = fixtureCluster();

/** Where a walk begins, and what is done; each key leads to a state that is looked at. */
const walks: readonly (readonly [FixtureFacts, ...Press[]])[] = [
  [{ hasWorkspace: false }, '?', 'G', 'esc', 'enter', 'G', 'I', 'esc', 'i', 'c'],
  [{ progress: begunProgress }, 'right', 'right', 'i'],
  [{ progress: begunProgress }, 'a', 'G', 'enter'],
  [{ progress: begunProgress, hasPanes: true }, 'r', 'enter', 'enter', 'h', reachGoal, 'x'],
  [{ progress: begunProgress }, '/', 'p', 'enter', 'n', 'esc', 'left', 'f', 'r', 'down'],
  [{ progress: begunProgress }, 'f', ...'tombstone', 'enter', 'esc', 'esc', 'ctrl+u', 'z'],
  [
    lesson,
    '/',
    ...'tombstone',
    'enter',
    't',
    'esc',
    'G',
    'tab',
    'enter',
    'r',
    '2',
    'enter',
    'tab',
    'tab',
  ],
  [lesson, 'p', 'space', 'r', 'r', 'left', 'j', 'enter', 'esc', 'n', 'g', 'esc'],
  [exercise(), 'h', 'h', 'h', 'esc', 'd', 'esc', 'R', 'y', 'u', 'tab', '?', 'esc', '/', 'a'],
  [
    exercise(),
    saveAndGrade(begunRecord),
    saveAndGrade(begunRecord),
    'enter',
    'h',
    'esc',
    'j',
    'G',
    'g',
  ],
  [
    exercise(),
    saveAndGrade(failedRecord),
    saveAndGrade(failedRecord),
    'enter',
    'j',
    'j',
    'enter',
    't',
    'esc',
  ],
  [exercise(), saveAndGrade(failedRecord), saveAndGrade(brokenRecord), 'd', 'h', 'esc', 'r', 'tab'],
  [
    exercise(),
    saveAndGrade(failedRecord),
    saveAndGrade(passedRecord),
    's',
    'd',
    'd',
    'esc',
    'p',
    'w',
    'esc',
    ']',
  ],
  [
    exercise(true),
    saveAndGrade(failedRecord),
    saveAndGrade(failedRecord),
    'p',
    'enter',
    'enter',
    'w',
  ],
  [exercise(true), 'w', ...Array(3).fill(() => stage.ports.pass()), 'r', 'esc'],
  [at('exercise', 'addons/cluster-dns'), 'tab', 'esc', 'esc'],
  [{ ...exercise(), editor: null }, 'tab'],
  [{ progress: begunProgress }, 'K', 'enter', 'esc'],
  [
    { progress: begunProgress, cluster },
    'K',
    () => void (cluster.pass() && cluster.pass()),
    'k',
    'm',
    'a',
    'G',
    () => cluster.fail(),
    'tab',
    'r',
    'tab',
    's',
    's',
    'L',
    's',
    'tab',
    'j',
    'j',
    'enter',
    'esc',
  ],
];

async function statesOf([facts, ...presses]: (typeof walks)[number], size: typeof small) {
  stage = renderApp(facts, size);
  const states = [stage.session.current()];
  for (const press of presses) {
    if (typeof press === 'string') stage.press(press);
    else press();
    await stage.lastFrame();
    states.push(stage.session.current());
  }
  stage.unmount();
  return states;
}

it.each([
  ['60x20', narrow],
  ['80x24', small],
  ['120x40', large],
])('every key in the footer of every screen is seen to work, at %s', async (_, size) => {
  const seen = new Set<Mode>();
  for (const [index, walk] of walks.entries())
    for (const [step, state] of (await statesOf(walk, size)).entries()) {
      canvas ??= createStateRenderer(state);
      seen.add(modeOf(state));
      await expectKeysToWork(state, `walk ${index}, after ${String(walk[step] ?? 'its start')}`);
    }
  expect([...seen].sort()).toEqual([
    'cluster',
    'confirm',
    'exercise',
    'find',
    'first-run',
    'goal',
    'goals',
    'help',
    'home',
    'lesson',
    'no-cluster',
    'part',
    'quiz',
    'scene',
    'search',
    'sheet',
    'simulation',
    'terms',
  ]);
});

const cutShort = /\S…[\p{L}\p{N}]/u;
const twins: Readonly<Record<string, string>> = { '↑↓': 'up', '←→': 'left' };

/** Each changes the picture by more than a sentence that says why not, or has something done outside. */
async function expectKeysToWork(state: AppState, where: string): Promise<void> {
  const quiet = { ...state, says: null, refused: null };
  const before = await canvas!.render(quiet);
  expect(stripStyles(before), `a word begins right behind a cut: ${where}`).not.toMatch(cutShort);
  for (const { binding, footer } of footerBindings(
    modeOf(state),
    factsOf(state),
    state.world.size.columns - 2,
  )) {
    const keys = [binding.keys[0]!, twins[footer.keys]].filter((key) => key !== undefined);
    const works: boolean[] = [];
    for (const key of keys) works.push(await isSeen(quiet, key, before));
    expect(works, `${footer.keys} ${footer.label}: ${where}`).toContain(true);
  }
}

async function isSeen(state: AppState, key: string, before: string): Promise<boolean> {
  const step = pressKey(state, key);
  if (step.effects.some(({ effect }) => !effect.startsWith('keep-') && effect !== 'watch'))
    return true;
  return (await canvas!.render({ ...step.state, says: null, refused: null })) !== before;
}

it('Esc leads out of every state, and home', async () => {
  for (const [index, walk] of walks.entries())
    for (const [step, state] of (await statesOf(walk, small)).entries()) {
      const ends = ['first-run', 'home'];
      let now = state;
      for (
        let presses = 0;
        presses < 9 && !(ends.includes(frontScreen(now).kind) && !now.help);
        presses++
      )
        now = pressKey(now, 'esc').state;
      expect(ends, `walk ${index}, step ${step}`).toContain(frontScreen(now).kind);
    }
});
