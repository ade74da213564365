import { expect, it } from 'vitest';
import { createFixtureCluster, type FixtureCluster } from './fixture/cluster.ts';
import { shortOutline } from './fixture/outline.ts';
import { failedRecord, passedRecord } from './fixture/records.ts';
import type { ResultRecord } from './ports.ts';
import { expectGolden } from './testing/golden.ts';
import { renderApp, sizes, type TestApp } from './testing/render-app.tsx';

let app: TestApp;

/** One step of the walkthrough: key presses, an outside event such as a save, or both. */
interface Step {
  readonly label: string;
  readonly keys?: readonly string[];
  readonly trigger?: () => void;
}

/** Simulates grading the file without a save, as happens when an exercise opens. */
function gradeWithoutSaving(exercise: string, record: ResultRecord): void {
  app.ports.startGrading();
  app.ports.finishGrading({ ...record, exercise });
}

function saveAndGrade(exercise: string, record = passedRecord): void {
  app.ports.saveAndGrade({ ...record, exercise });
}

let cluster: FixtureCluster;

function rollOut(): void {
  for (let tick = 0; tick < 4; tick++) cluster.advance();
}

const warmUp = 'start/warm-up';
const store = 'etcd/mvcc-store';
const affinity = 'scheduler/node-affinity';

const steps: readonly Step[] = [
  { label: 'The first launch' },
  {
    label: 'Enter makes the workspace, and the warm-up opens',
    keys: ['enter'],
    trigger: () => gradeWithoutSaving(warmUp, failedRecord),
  },
  { label: '? shows the keys', keys: ['?'] },
  {
    label: 'Esc closes them, and the learner saves a correct file',
    keys: ['esc'],
    trigger: () => saveAndGrade(warmUp),
  },
  { label: '] shows the map, and then opens the first lesson', keys: [']', ']'] },
  { label: 'G goes to its end: now it counts as read', keys: ['G'] },
  { label: '] goes on to the next lesson', keys: [']'] },
  { label: 't explains the words that are marked', keys: [...'jjjjjj', 't'] },
  { label: 'Esc closes that, Tab goes to the first question', keys: ['esc', 'tab'] },
  { label: 'Enter answers, wrongly', keys: ['enter'] },
  { label: 'r tries again, 2 and Enter answer rightly', keys: ['r', '2', 'enter'] },
  {
    label: 'Esc leaves the quiz, / searches the text',
    keys: ['esc', '/', ...'tombstone', 'enter'],
  },
  {
    label: 'x opens the exercise of this lesson; its file is still the stub',
    keys: ['x'],
    trigger: () => gradeWithoutSaving(store, failedRecord),
  },
  {
    label: 'The learner saves a first attempt',
    keys: ['e'],
    trigger: () => saveAndGrade(store, failedRecord),
  },
  { label: 'j goes to the next failure, Enter unfolds it', keys: ['j', 'enter', 'j', 'enter'] },
  { label: 'h gives a hint', keys: ['h'] },
  { label: 'Esc closes it, d shows what was changed', keys: ['esc', 'd'] },
  {
    label: 'Esc, and the learner saves a correct file',
    keys: ['esc'],
    trigger: () => saveAndGrade(store),
  },
  { label: 'w plays the scene of the exercise', keys: ['w'] },
  { label: 'Enter goes on to the last scene of the core path', keys: ['enter'] },
  { label: 'Enter skips it: the core path is complete', keys: ['enter'] },
  { label: 'Enter goes on with what is next', keys: ['enter'] },
  { label: 'Esc goes home, where the map has changed', keys: ['esc'] },
  { label: 'K shows the running cluster', keys: ['K'] },
  { label: 'kubectl creates a Deployment, and a Pod comes of it', trigger: rollOut },
  { label: 'Esc leaves it, f finds something in everything', keys: ['esc', 'f', ...'revision'] },
  {
    label: 'Esc, and the search opens the last exercise',
    keys: ['esc', '/', ...'affinity', 'enter', 'enter'],
    trigger: () => gradeWithoutSaving(affinity, failedRecord),
  },
  { label: 'The learner saves, and it passes', trigger: () => saveAndGrade(affinity) },
  { label: '] and Enter lead through the scene to the last screen', keys: [']', 'enter'] },
];

it.each(sizes)(
  'a learner can get from the first launch to the final screen at %s',
  async (name, size) => {
    cluster = createFixtureCluster();
    app = renderApp({ outline: shortOutline, hasWorkspace: false, untouched: true, cluster }, size);
    const frames: string[] = [];
    for (const { label, keys = [], trigger } of steps) {
      app.press(...keys);
      trigger?.();
      frames.push(`##### ${frames.length + 1}. ${label}\n${withEndMarker(await app.lastFrame())}`);
    }
    expectGolden(import.meta.dirname, `walk-${name}`, frames.join('\n\n'));
    expect(await app.lastFrame()).toContain('Your cluster is complete');
    app.press('q');
    expect(app.quitCount()).toBe(1);
  },
);

/** Appends an end marker so that trailing blank lines show up in the golden file. */
function withEndMarker(frame: string): string {
  return `${frame}\n~`;
}
