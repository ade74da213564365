import { afterAll, describe, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../course-root.ts';
import { splitFailure } from '../../report/failure-parts.ts';
import type { ResultRecord } from '../../verdict/record.ts';
import { isFailure } from '../../verdict/rules/test-state.ts';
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

/**
 * Text to find in the reference solution, its replacement, and code to add at the top of the file.
 */
type Mistake = readonly [find: string, replace: string, above?: string];

function grade(id: string, [find, replace, above]: Mistake, options: Partial<GradeRequest> = {}) {
  const exercise = catalog.find((each) => each.id === id)!;
  const text = readReferenceSource(exercise);
  if (!text.includes(find)) throw new Error(`the reference doesn't contain ${find}`);
  workspace.write(exercise.file, `${above ?? ''}\n${text.replace(find, () => replace)}`);
  return grader.grade({ exercise, root: workspace.root, ...options });
}

async function findFailure(id: string, mistake: Mistake, options?: Partial<GradeRequest>) {
  return (await grade(id, mistake, options)).tests.find(isFailure)!;
}

it("splitFailure recognizes each kind of cause, so that reports don't blame a rule", async () => {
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

const leftoverStateMessage = /^Your file remembers state from an earlier call\./;
const sharedHistory: Mistake = ['#history: KeyValue[] = [];', '#history = all;', 'const all = [];'];
const sharedErrors: Mistake = [
  'const errors: FieldError[] = [];',
  'const errors = none;',
  'const none: FieldError[] = [];',
];

/**
 * Grades only up to the first failure. Shared state grows with each test, so on a slow machine a
 * later test could time out, and then no diagnosis would run.
 */
function stopAtFailure(id: string, mistake: Mistake) {
  return findFailure(id, mistake, { bail: true });
}

describe('state left over from an earlier call', () => {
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
  ])("is reported with the variable's name in %s: %s", async (id, name, mistake) => {
    const { message } = await stopAtFailure(id, mistake);
    expect(message).toMatch(leftoverStateMessage);
    expect(message).toContain(`\`${name}\` (${id}.ts:1)`);
  });

  it('is found in a static field', async () => {
    const { message } = await stopAtFailure('etcd/mvcc-store', [
      '#history: KeyValue[] = [];',
      'static #all: KeyValue[] = [];\n  #history = MvccStore.#all;',
    ]);
    expect(message).toMatch(/^Your file remembers .*`#all`/);
  });

  it("isn't blamed if the file has such a variable but fails for another reason", async () => {
    const mistake = [
      'best?.name ?? null',
      'count++ < 0 ? best.name : null',
      'let count = 0;',
    ] as const;
    expect((await findFailure('start/warm-up', mistake)).message).not.toMatch(leftoverStateMessage);
  });

  it('earns the same points as with pointsOnly, which skips the diagnosis', async () => {
    const result = await grade('scheduler/node-affinity', sharedErrors);
    const pointsOnlyResult = await grade('scheduler/node-affinity', sharedErrors, {
      pointsOnly: true,
    });
    expect(result.groups).toEqual(pointsOnlyResult.groups);
    expect(pointsOnlyResult.tests.find(isFailure)!.message).not.toMatch(leftoverStateMessage);
  });
});

describe('a mutated argument', () => {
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
  ])('is described in words instead of a diff in %s', async (id, sentence, mistake) => {
    const test = await findFailure(id, mistake);
    expect(test.message.slice(0, sentence.length)).toBe(sentence);
    expect([test.differences, test.expected, test.received]).toEqual([undefined, null, null]);
  });

  it('is found in a field of an object that two calls share', async () => {
    const { message } = await findFailure('scheduler/preemption', [
      'left[i]! -= 1;',
      'left[i]! -= 1;\nif (budget.status) budget.status.disruptionsAllowed = left[i];',
    ]);
    expect(message).toContain(
      '`findProtected` changed its argument `budgets`: it set `budgets[0].status.disruptionsAllowed`.',
    );
  });

  it('is mentioned next to the diff if the test checks something else', async () => {
    const test = await findFailure('start/warm-up', [
      'const [best] = ready.toSorted((a, b) => a.pods - b.pods);',
      'const at = nodes.indexOf(ready.toSorted((a, b) => a.pods - b.pods)[0]);\nconst best = nodes.reverse()[at];',
    ]);
    expect(test.message).toMatch(/^`chooseNode` changed its argument `nodes`.* may be why/);
    expect(test.expected).not.toBeNull();
  });
});

describe('the wrong kind of error', () => {
  const futureRev = "throw new EtcdError('FutureRev')";
  it.each<[string, RegExp, Mistake]>([
    [
      'etcd/mvcc-store',
      /^`range` threw a plain `Error` \(FutureRev\), .* an `EtcdError` with code FutureRev\./,
      [futureRev, "throw new Error('FutureRev')"],
    ],
    [
      'etcd/mvcc-store',
      /^`range` threw an error that is only named `EtcdError`/,
      [futureRev, "throw Object.assign(new Error('FutureRev'), { name: 'EtcdError' })"],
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
      ["new CredentialError(errors.join('; '))", "new Error(errors.join('; '))"],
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
  ])('is reported with the expected class in %s: %s', async (id, sentence, mistake) => {
    const test = await findFailure(id, mistake);
    expect(test.message).toMatch(sentence);
    expect([test.differences, test.expected]).toEqual([undefined, null]);
  });

  it("isn't reported if no error is expected", async () => {
    const { message } = await findFailure('etcd/mvcc-store', [
      'options.lease ?? 0',
      'options.no.lease',
    ]);
    expect(message).toMatch(/^Your code threw TypeError/);
  });
});

it('reports the first timeout early, and later tests still earn points', async () => {
  const exercise = { ...catalog.find(({ id }) => id === 'etcd/mvcc-store')!, timeLimitMs: 1500 };
  const early: ResultRecord[] = [];
  const record = await grade(
    exercise.id,
    ["if (key === '') throw new EtcdError('EmptyKey');", "while (key === '');"],
    { exercise, onEarly: (result) => early.push(result) },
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
])('with slow set to %s, reports these first failures early: %j', async (slow, expected) => {
  const exercise = { ...catalog.find(({ id }) => id === 'etcd/mvcc-store')!, slow };
  const early: ResultRecord[] = [];
  const record = await grade(exercise.id, ["new EtcdError('EmptyKey')", "new Error('EmptyKey')"], {
    exercise,
    onEarly: (result) => early.push(result),
  });
  const lastRun = early.map(({ tests }) => tests.findLast(({ status }) => status !== 'not-run')!);
  expect(lastRun.map(({ status }) => status)).toEqual(expected);
  expect(record.tests.at(-1)!.status).not.toBe('not-run');
});

describe('a failure names only what the learner can see', () => {
  const warmUpWith = (code: string): Mistake => [
    'const [best]',
    `${code};\nconst [best]`,
    "import { noResource } from 'course/kit';",
  ];

  it.each([
    ['noResource()', 'TypeError: noResource is not a function'],
    ['noResource.map()', 'TypeError: noResource.map is not a function'],
    ['nodes.push(nodes); return nodes', "The test can't read a value from your code"],
  ])('after %s', async (code, message) => {
    expect((await findFailure('start/warm-up', warmUpWith(code))).message).toContain(message);
  });

  it('if a method is a class field', async () => {
    const { message, did } = await findFailure('controllers/garbage-collector', [
      'setOwners(uid: string, owners: readonly string[]): void {',
      'setOwners = (uid, owners) => { owners.pop();',
    ]);
    expect(message).toContain('`setOwners` changed its argument `owners`');
    expect(did.join()).not.toContain('returned function');
  });

  it("if the suite's helper passed the object that changed", async () => {
    const { message } = await findFailure('controllers/garbage-collector', [
      'this.#queue = parts.queue;',
      `this.#queue = parts.queue;
      this.sync = () => {};
      parts.informers.configmaps.addEventHandler({ onAdd: (object) => { object.seen = true; } });`,
    ]);
    expect(message).not.toContain('argument');
  });

  it("if the suite's helper made the call", async () => {
    const { tests } = await grade('controllers/garbage-collector', [
      'return [...(this.#dependents',
      'throw [...(this.#dependents',
    ]);
    expect(tests.flatMap(({ did }) => did).join('\n')).not.toMatch(/\.constructor|^it\(/m);
  });
});
