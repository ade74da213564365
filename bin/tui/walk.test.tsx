import { afterEach, expect, it } from 'vitest';
import { type FixtureCluster, fixtureCluster } from './fixture/cluster.ts';
import { shortOutline } from './fixture/outline.ts';
import { failedRecord, passedRecord } from './fixture/records.ts';
import type { ResultRecord } from './ports.ts';
import { expectGolden } from './testing/golden.ts';
import { large, narrow, type Play, play, small } from './testing/play.tsx';

let stage: Play;
afterEach(() => stage.end());

/** What happens: keys are pressed, or the learner saves a file and it is graded. */
interface Step {
  readonly says: string;
  readonly keys?: readonly string[];
  readonly happens?: () => void;
}

/** The file is graded as it stands there. */
function endGrading(exercise: string, record: ResultRecord): void {
  stage.ports.start();
  stage.ports.verdict({ ...record, exercise });
}

function saveAndGrade(exercise: string, record = passedRecord): void {
  stage.ports.save();
  stage.ports.verdict({ ...record, exercise });
}

let cluster: FixtureCluster;

function rollOut(): void {
  for (let moments = 0; moments < 4; moments++) cluster.pass();
}

const warmUp = 'start/warm-up';
const store = 'etcd/mvcc-store';
const affinity = 'scheduler/node-affinity';

const steps: readonly Step[] = [
  { says: 'The first launch' },
  {
    says: 'Enter makes the workspace, and the warm-up opens',
    keys: ['enter'],
    happens: () => endGrading(warmUp, failedRecord),
  },
  { says: '? shows the keys', keys: ['?'] },
  {
    says: 'Esc closes them, and the learner saves a correct file',
    keys: ['esc'],
    happens: () => saveAndGrade(warmUp),
  },
  { says: '] shows the map, and then opens the first lesson', keys: [']', ']'] },
  { says: 'G goes to its end: now it counts as read', keys: ['G'] },
  { says: '] goes on to the next lesson', keys: [']'] },
  { says: 't explains the words that are marked', keys: [...'jjjjjj', 't'] },
  { says: 'Esc closes that, Tab goes to the first question', keys: ['esc', 'tab'] },
  { says: 'Enter answers, wrongly', keys: ['enter'] },
  { says: 'r tries again, 2 and Enter answer rightly', keys: ['r', '2', 'enter'] },
  { says: 'Esc leaves the quiz, / searches the text', keys: ['esc', '/', ...'tombstone', 'enter'] },
  {
    says: 'x opens the exercise of this lesson; its file is still the stub',
    keys: ['x'],
    happens: () => endGrading(store, failedRecord),
  },
  {
    says: 'The learner saves a first attempt',
    keys: ['e'],
    happens: () => saveAndGrade(store, failedRecord),
  },
  { says: 'j goes to the next failure, Enter unfolds it', keys: ['j', 'enter', 'j', 'enter'] },
  { says: 'h gives a hint', keys: ['h'] },
  { says: 'Esc closes it, d shows what was changed', keys: ['esc', 'd'] },
  {
    says: 'Esc, and the learner saves a correct file',
    keys: ['esc'],
    happens: () => saveAndGrade(store),
  },
  { says: 'w plays the scene of the exercise', keys: ['w'] },
  { says: 'Enter goes on to the last scene of the core path', keys: ['enter'] },
  { says: 'Enter skips it: the core path is complete', keys: ['enter'] },
  { says: 'Enter goes on with what is next', keys: ['enter'] },
  { says: 'Esc goes home, where the map has changed', keys: ['esc'] },
  { says: 'K shows the running cluster', keys: ['K'] },
  { says: 'kubectl creates a Deployment, and a Pod comes of it', happens: rollOut },
  { says: 'Esc leaves it, f finds something in everything', keys: ['esc', 'f', ...'revision'] },
  {
    says: 'Esc, and the search opens the last exercise',
    keys: ['esc', '/', ...'affinity', 'enter', 'enter'],
    happens: () => endGrading(affinity, failedRecord),
  },
  { says: 'The learner saves, and it passes', happens: () => saveAndGrade(affinity) },
  { says: '] and Enter lead through the scene to the last screen', keys: [']', 'enter'] },
];

it.each([
  ['60x20', narrow],
  ['80x24', small],
  ['120x40', large],
])('a learner walks from the first launch to the last screen, at %s', async (name, size) => {
  cluster = fixtureCluster();
  stage = play({ outline: shortOutline, hasWorkspace: false, untouched: true, cluster }, size);
  const frames: string[] = [];
  for (const { says, keys = [], happens } of steps) {
    stage.press(...keys);
    happens?.();
    frames.push(`##### ${frames.length + 1}. ${says}\n${markEnd(await stage.picture())}`);
  }
  expectGolden(import.meta.dirname, `walk-${name}`, frames.join('\n\n'));
  expect(await stage.picture()).toContain('Your cluster is complete');
  stage.press('q');
  expect(stage.quits()).toBe(1);
});

/** The picture with a mark at its end, so that its empty last lines are seen. */
function markEnd(picture: string): string {
  return `${picture}\n~`;
}
