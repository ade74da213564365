import { afterAll, describe, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../course-root.ts';
import { splitFailure } from '../../report/failure-parts.ts';
import type { ResultRecord } from '../../verdict/record.ts';
import { isFailure } from '../../verdict/rules/judge-tests.ts';
import { type GradeRequest, Grader } from '../grader.ts';
import { readReferenceSource } from '../testing/exercises.ts';
import { getStatuses, Workspace } from '../testing/workspace.ts';

const grader = Grader.open();
const catalog = readCatalog(courseRoot);
const workspace = new Workspace();

afterAll(async () => {
  await grader.close();
  workspace.remove();
});

/** A piece of the reference, what takes its place, and what is written above the file. */
type Mistake = readonly [find: string, replace: string, above?: string];

function grade(id: string, [find, replace, above]: Mistake, how: Partial<GradeRequest> = {}) {
  const exercise = catalog.find((each) => each.id === id)!;
  const text = readReferenceSource(exercise);
  if (!text.includes(find)) throw new Error(`the reference does not hold ${find}`);
  workspace.write(exercise.file, `${above ?? ''}\n${text.replace(find, () => replace)}`);
  return grader.grade({ exercise, root: workspace.root, ...how });
}

async function findFailure(id: string, mistake: Mistake, how?: Partial<GradeRequest>) {
  return (await grade(id, mistake, how)).tests.find(isFailure)!;
}

it('screens and reports take each cause for one, and so blame no rule', async () => {
  const mistakes: [string, Mistake][] = [
    ['etcd/mvcc-store', sharedHistory],
    [
      'start/warm-up',
      ['nodes.filter((node) => node.ready)', 'nodes.reverse().filter((node) => node.ready)'],
    ],
    ['etcd/mvcc-store', ["new EtcdError('FutureRev')", "new Error('FutureRev')"]],
    ['etcd/mvcc-store', ["new EtcdError('FutureRev')", "'FutureRev'"]],
  ];
  for (const [id, mistake] of mistakes) {
    const failure = await stopAtFailure(id, mistake);
    expect(splitFailure(failure, []).cause).toBe(failure.message.split('\n')[0]);
  }
});

const remembers = /^Your file remembers state from an earlier call\./;
const sharedHistory: Mistake = ['#history: KeyValue[] = [];', '#history = all;', 'const all = [];'];
const sharedErrors: Mistake = [
  'const errors: FieldError[] = [];',
  'const errors = none;',
  'const none: FieldError[] = [];',
];

/** What is shared grows with each test, so on a slow computer a later one can run out of time. Then no cause would be sought. */
async function stopAtFailure(id: string, mistake: Mistake) {
  const first = await findFailure(id, mistake, { untilFailed: [] });
  return findFailure(id, mistake, { untilFailed: [first.id] });
}

describe('a file that remembers an earlier call is told so, with the variable', () => {
  it.each<[string, string, Mistake]>([
    ['etcd/mvcc-store', 'all', sharedHistory],
    [
      'scheduler/preemption',
      'best',
      ['  let best: Candidate | undefined;\n', '', 'let best: Candidate | undefined;'],
    ],
    ['scheduler/node-affinity', 'none', sharedErrors],
    [
      'start/warm-up',
      'ready',
      [
        'const ready = nodes.filter((node) => node.ready);',
        'ready.push(...nodes.filter((node) => node.ready));',
        'const ready: NodeLoad[] = [];',
      ],
    ],
  ])('%s: %s', async (id, name, mistake) => {
    const { message } = await stopAtFailure(id, mistake);
    expect(message).toMatch(remembers);
    expect(message).toContain(`\`${name}\` (${id}.ts:1)`);
  });

  it('also in a static field', async () => {
    const { message } = await stopAtFailure('etcd/mvcc-store', [
      '#history: KeyValue[] = [];',
      'static #all: KeyValue[] = [];\n  #history = MvccStore.#all;',
    ]);
    expect(message).toMatch(/^Your file remembers .*`#all`/);
  });

  it('not if it has such a variable and fails for another reason', async () => {
    const mistake = [
      'best?.name ?? null',
      'count++ < 0 ? best.name : null',
      'let count = 0;',
    ] as const;
    expect((await findFailure('start/warm-up', mistake)).message).not.toMatch(remembers);
  });

  it('and has the same points as where only they are asked for', async () => {
    const told = await grade('scheduler/node-affinity', sharedErrors);
    const counted = await grade('scheduler/node-affinity', sharedErrors, { pointsOnly: true });
    expect(told.groups).toEqual(counted.groups);
    expect(counted.tests.find(isFailure)!.message).not.toMatch(remembers);
  });
});

describe('a changed argument is told in words, without differences', () => {
  it.each<[string, string, Mistake]>([
    [
      'controllers/replicaset',
      '`podsToDelete` changed its argument `pods`: it reordered the array.',
      ['pods.toSorted(first)', 'pods.sort(first)'],
    ],
    [
      'start/warm-up',
      '`chooseNode` changed its argument `nodes`: it removed an item from it.',
      ['nodes.filter(', 'nodes.splice(0).filter('],
    ],
    [
      'scheduler/preemption',
      '`selectVictims` changed its argument `nodeInfo`: it reordered `nodeInfo.pods`.',
      ['const lower = nodeInfo.pods.', 'const lower = nodeInfo.pods.sort(byImportance).'],
    ],
  ])('%s', async (id, sentence, mistake) => {
    const test = await findFailure(id, mistake);
    expect(test.message.slice(0, sentence.length)).toBe(sentence);
    expect([test.differences, test.expected, test.received]).toEqual([undefined, null, null]);
  });

  it('also a field of an object that two calls share', async () => {
    const { message } = await findFailure('scheduler/preemption', [
      'left[i]! -= 1;',
      'left[i]! -= 1;\nif (budget.status) budget.status.disruptionsAllowed = left[i];',
    ]);
    expect(message).toContain(
      '`findProtected` changed its argument `budgets`: it set `budgets[0].status.disruptionsAllowed`.',
    );
  });

  it('and beside the difference where the test is about something else', async () => {
    const test = await findFailure('start/warm-up', [
      'const [best] = ready.toSorted((a, b) => a.pods - b.pods);',
      'const at = nodes.indexOf(ready.toSorted((a, b) => a.pods - b.pods)[0]);\nconst best = nodes.reverse()[at];',
    ]);
    expect(test.message).toMatch(/^`chooseNode` changed its argument `nodes`.* may be why/);
    expect(test.expected).not.toBeNull();
  });
});

describe('another error than the brief asks for names the class', () => {
  const futureRev = "throw new EtcdError('FutureRev')";
  it.each<[string, RegExp, Mistake]>([
    [
      'etcd/mvcc-store',
      /^`range` threw a plain `Error` \(FutureRev\), .* an `EtcdError` with code FutureRev\./,
      [futureRev, "throw new Error('FutureRev')"],
    ],
    [
      'etcd/mvcc-store',
      /^`range` threw the string "FutureRev", .* `EtcdError`/,
      [futureRev, "throw 'FutureRev'"],
    ],
    [
      'etcd/mvcc-store',
      /^`range` returned an error, .* `EtcdError`/,
      [futureRev, "return new EtcdError('FutureRev')"],
    ],
    [
      'etcd/lease',
      /^`grant` threw a `RangeError` .* `EtcdError` with code LeaseExist/,
      ["new EtcdError('LeaseExist')", "new RangeError('taken')"],
    ],
    [
      'apiserver/registry',
      /^`\w+` threw a plain `Error` .* `ApiError` with code 404/,
      ['throw notFound(resource, name)', "throw new Error('not found')"],
    ],
    [
      'apiserver/authentication',
      /threw a plain `Error` .* a `CredentialError`/,
      ["new CredentialError(wrong.join('; '))", "new Error(wrong.join('; '))"],
    ],
    [
      'apiserver/authentication',
      /threw a `CredentialError` .* an `ApiError` with code 401/,
      ['if (!anonymous) throw unauthorized()', "if (!anonymous) throw new CredentialError('no')"],
    ],
    [
      'apiserver/admission',
      /threw a plain `Error` .* an `ApiError`/,
      ['throw refuseDryRun(plugin)', "throw new Error('dry run')"],
    ],
    [
      'apiserver/label-selectors',
      /threw a `SyntaxError` .* a `SelectorSyntaxError`/,
      ["return reader.refuse('an operator')", "throw new SyntaxError('an operator')"],
    ],
    [
      'scheduler/node-affinity',
      /^`matchNodeSelector` threw an object, .* an `InvalidSelectorError`/,
      ['throw new InvalidSelectorError(errors)', 'throw errors'],
    ],
  ])('%s: %s', async (id, sentence, mistake) => {
    const test = await findFailure(id, mistake);
    expect(test.message).toMatch(sentence);
    expect([test.differences, test.expected]).toEqual([undefined, null]);
  });

  it('not where no error is asked for', async () => {
    const { message } = await findFailure('etcd/mvcc-store', [
      'options.lease ?? 0',
      'options.no.lease',
    ]);
    expect(message).toMatch(/^Your code threw TypeError/);
  });
});

it('the first test that runs out of time is told at once, and later tests still earn points', async () => {
  const exercise = { ...catalog.find(({ id }) => id === 'etcd/mvcc-store')!, timeLimitMs: 1500 };
  const early: ResultRecord[] = [];
  const record = await grade(
    exercise.id,
    ["if (key === '') throw new EtcdError('EmptyKey');", "while (key === '');"],
    { exercise, onEarly: (told) => early.push(told) },
  );
  expect(early).toHaveLength(1);
  const [{ tests, points }] = early as [ResultRecord];
  const first = tests.findIndex(({ status }) => status === 'timed-out');
  expect(tests[first]!.code).toContain('while');
  expect(new Set(tests.slice(first + 1).map(({ status }) => status))).toEqual(new Set(['not-run']));
  expect(getStatuses(record)[tests[first]!.id]).toBe('timed-out');
  expect(record.points).toBeGreaterThan(points);
});

it.each([
  [true, ['failed']],
  [false, []],
])('with slow %s, these first failures are told at once: %j', async (slow, expected) => {
  const exercise = { ...catalog.find(({ id }) => id === 'etcd/mvcc-store')!, slow };
  const early: ResultRecord[] = [];
  const record = await grade(exercise.id, ["new EtcdError('EmptyKey')", "new Error('EmptyKey')"], {
    exercise,
    onEarly: (told) => early.push(told),
  });
  const lastRun = early.map(({ tests }) => tests.findLast(({ status }) => status !== 'not-run')!);
  expect(lastRun.map(({ status }) => status)).toEqual(expected);
  expect(record.tests.at(-1)!.status).not.toBe('not-run');
});
