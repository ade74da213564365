import { expect, it } from 'vitest';
import { courseRoot } from '../../grader/index.ts';
import { readCourseOutline } from '../../learner/index.ts';
import { getCourseLessons } from '../../test/support/course-lessons.ts';
import { detectTheme } from '../theme/theme.ts';
import { drawFrame } from './app-frame.ts';
import { type AppState, frontScreen, getActiveMode, getKeyContext, pressKey } from './app-state.ts';
import { createFixtureCluster } from './fixture/cluster.ts';
import { type FixtureOptions, partialProgress } from './fixture/ports.ts';
import { brokenRecord, failedRecord, firstStepRecord, passedRecord } from './fixture/records.ts';
import { fixtureWarnings } from './fixture/versions.ts';
import type { Mode } from './input/key-context.ts';
import { footerBindings } from './input/key-help.ts';
import { stripStyles } from './testing/recording-frame-buffer.ts';
import { renderApp, sizes, small, type TestApp } from './testing/render-app.tsx';
import { paintLine } from './text/paint.ts';

let app: TestApp;

const startAt = (screen: 'lesson' | 'exercise', id: string, passed = false) => ({
  progress: {
    ...partialProgress,
    // Otherwise a learner who has finished the current item would be taken to the next one.
    current: null,
    ...(passed ? {} : { exercises: {}, lessons: {} }),
    place: { screen, id },
  },
});
const exercise = (passed = false) => startAt('exercise', 'etcd/mvcc-store', passed);
const lesson = startAt('lesson', 'etcd/revisions');
type Input = string | (() => void);
const saveAndGrade = (record: typeof failedRecord) => () => app.ports.saveAndGrade(record);

const finishReview =
  (warnings: readonly string[] = []) =>
  () =>
    app.ports.finishReview(warnings);
const runTimers = () => app.ports.runTimers();
const removeVersions = () => {
  app.ports.versions = [];
};

const reachGoal = () => {
  app.ports.goals.missing = undefined;
  app.ports.runTimers();
};

const { outline } = await readCourseOutline(courseRoot);
const cluster = createFixtureCluster();

/**
 * Each scenario is a starting fixture followed by inputs. The state after every input is checked.
 */
const scenarios: readonly (readonly [FixtureOptions, ...Input[]])[] = [
  [{ hasWorkspace: false }, '?', 'G', 'esc', 'enter', 'G', 'I', 'esc', 'i', 'c'],
  [{ progress: partialProgress }, 'right', 'right', 'i'],
  [{ progress: partialProgress, outline }, 'g', 'j', 'j', 'j', 'j', 'enter', '1', '2', 'enter'],
  [{ progress: partialProgress }, 'a', 'G', 'enter'],
  [
    {
      progress: partialProgress,
      outline,
      now: Date.UTC(2026, 5),
      recapLessons: getCourseLessons(),
    },
    'enter',
    'j',
    'enter',
    'enter',
  ],
  [{ progress: partialProgress }, 'r', 'enter', 'enter', 'h', reachGoal, 'x', 'y'],
  [{ progress: partialProgress }, '/', 'p', 'enter', 'n', 'esc', 'left', 'f', 'r', 'down'],
  [{ progress: partialProgress }, 'f', ...'tombstone', 'enter', 'esc', 'esc', 'ctrl+u', 'z'],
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
  [exercise(), 'h', 'h', 'h', 'esc', 'd', 'esc', 'tab', '?', 'esc', '/', 'a'],
  [exercise(), 'R', finishReview(), 'y', 'u', finishReview(fixtureWarnings), runTimers, 'y'],
  [exercise(), 'v', 'j', 'tab', 'enter', finishReview(), removeVersions, 'v'],
  [
    exercise(),
    saveAndGrade(firstStepRecord),
    saveAndGrade(firstStepRecord),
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
  [exercise(true), 'w', ...Array(3).fill(runTimers), 'r', 'esc'],
  [startAt('exercise', 'addons/cluster-dns'), 'tab', 'esc', 'esc'],
  [{ ...exercise(), editor: null }, 'tab'],
  [{ progress: partialProgress }, 'K', 'enter', 'esc'],
  [
    { progress: partialProgress, cluster },
    'K',
    () => void (cluster.advance() && cluster.advance()),
    'k',
    'm',
    'a',
    'G',
    () => cluster.fail(),
    'tab',
    'r',
    'tab',
    's',
    'y',
    's',
    'L',
    'y',
    's',
    'tab',
    'j',
    'j',
    'enter',
    'esc',
  ],
];

async function collectStates([fixture, ...inputs]: (typeof scenarios)[number], size: typeof small) {
  app = renderApp(fixture, size);
  // The sample course has no outage for `o` to open.
  const goals = app.ports.content.goals();
  const outage = {
    ...goals[0]!,
    name: 'flood',
    title: 'The flood',
    kind: 'outage',
    laterStages: [],
  } as const;
  app.session.dispatch({ type: 'goals-read', goals: [...goals, outage] });
  const states = [app.session.current()];
  for (const input of inputs) {
    if (typeof input === 'string') app.press(input);
    else input();
    await app.lastFrame();
    states.push(app.session.current());
  }
  return states;
}

const walksBySize = new Map<typeof small, AppState[][]>();

/** Returns each scenario's states. The tests share them, so they're collected once per size. */
async function getWalks(size: typeof small): Promise<AppState[][]> {
  if (!walksBySize.has(size)) {
    const walks: AppState[][] = [];
    for (const scenario of scenarios) walks.push(await collectStates(scenario, size));
    walksBySize.set(size, walks);
  }
  return walksBySize.get(size)!;
}

it.each(sizes)('every footer key has a visible effect at %s', async (_, size) => {
  const visitedModes = new Set<Mode>();
  for (const [index, states] of (await getWalks(size)).entries()) {
    for (const [step, state] of states.entries()) {
      visitedModes.add(getActiveMode(state));
      const lastStep = String(scenarios[index]![step] ?? 'its start');
      expectKeysToWork(state, `walk ${index}, after ${lastStep}`);
    }
  }
  expect([...visitedModes].sort()).toEqual([
    'checkpoint',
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
    'recap',
    'review',
    'scene',
    'search',
    'sheet',
    'simulation',
    'terms',
    'versions',
  ]);
});

const colorTheme = detectTheme({});
const textAfterEllipsis = /\S…[\p{L}\p{N}]/u;
const secondKeys: Readonly<Record<string, string>> = { '↑↓': 'up', '←→': 'left' };

/**
 * Expects each footer key to change the frame (by more than a message that it's disabled) or to
 * trigger a side effect.
 */
function expectKeysToWork(state: AppState, where: string): void {
  const cleared = { ...state, message: null, disabledKey: null };
  const before = paintFrame(cleared);
  expect(stripStyles(before), `a word starts right after an ellipsis: ${where}`).not.toMatch(
    textAfterEllipsis,
  );
  for (const { binding, footer } of footerBindings(
    getActiveMode(state),
    getKeyContext(state),
    state.context.size.columns - 2,
  )) {
    const keys = [binding.keys[0]!, secondKeys[footer.keys]].filter((key) => key !== undefined);
    const works = keys.map((key) => hasVisibleEffect(cleared, key, before));
    expect(works, `${footer.keys} ${footer.label}: ${where}`).toContain(true);
  }
}

function hasVisibleEffect(state: AppState, key: string, before: string): boolean {
  const step = pressKey(state, key);
  if (step.effects.some(({ effect }) => !effect.startsWith('save-') && effect !== 'watch'))
    return true;
  return paintFrame({ ...step.state, message: null, disabledKey: null }) !== before;
}

/** Returns a state's frame with its colors, since a key may only change a style. */
function paintFrame(state: AppState): string {
  return drawFrame(state)
    .map((line) => paintLine(line, colorTheme))
    .join('\n');
}

it('Esc leads from every state back to the home screen', async () => {
  for (const [index, states] of (await getWalks(small)).entries()) {
    for (const [step, state] of states.entries()) {
      const rootScreens = ['first-run', 'home'];
      let current = state;
      for (
        let presses = 0;
        presses < 9 && !(rootScreens.includes(frontScreen(current).kind) && !current.help);
        presses++
      )
        current = pressKey(current, 'esc').state;
      expect(rootScreens, `walk ${index}, step ${step}`).toContain(frontScreen(current).kind);
    }
  }
});

it('no letter stops a machine or deletes objects without asking', async () => {
  const letters = [...'abcdefghijklmnopqrstuvwxyz'].flatMap((key) => [key, key.toUpperCase()]);
  const destructive = /"(cut-node|stop-member|stop-component|leave-goal|set-up-goal|reset)"/;
  for (const state of (await getWalks(small)).flat()) {
    const mode = getActiveMode(state);
    if (['confirm', 'review'].includes(mode)) continue;
    const isDestructive = (key: string) =>
      destructive.test(JSON.stringify(pressKey(state, key).effects));
    expect(letters.filter(isDestructive), mode).toEqual([]);
  }
});
