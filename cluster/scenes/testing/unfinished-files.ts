import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readMutants } from '../../../grader/author/read-mutants.ts';
import { courseRoot } from '../../../grader/index.ts';

type FileFactory = (id: string) => Promise<string>;

/**
 * A file that a learner might write, and the last message that its scene (a narrated demo of that
 * code) should show. If the message mentions a line number, `ends` is matched with that line's text
 * appended.
 */
interface UnfinishedFile {
  readonly id: string;
  readonly name: string;
  readonly write: FileFactory;
  readonly ends: RegExp;
}

const getAnswerKeyPath = (id: string, file: string) =>
  join(courseRoot, 'grader', 'answer-keys', id, file);

function edit(path: string, changes: readonly (readonly [string, string])[]): string {
  return changes.reduce(
    (text, [find, replace]) => {
      if (!text.includes(find)) throw new Error(`${path} has no ${find}`);
      return text.replace(find, () => replace);
    },
    readFileSync(path, 'utf8'),
  );
}

/** Produces the stub with these [find, replace] edits applied. */
function stub(...changes: [string, string][]): FileFactory {
  return async (id) => edit(join(courseRoot, 'exercises', id, 'stub.ts'), changes);
}

/**
 * Produces the reference solution with the named mutant, a deliberate bug from `mutants.ts`,
 * applied.
 */
function mutant(name: string): FileFactory {
  return async (id) => {
    const found = (await readMutants(getAnswerKeyPath(id, 'mutants.ts'))).find(
      (each) => each.name === name,
    )!;
    return edit(getAnswerKeyPath(id, 'reference.ts'), [[found.find, found.replace]]);
  };
}

/** Builds the cases for one exercise. Without `write`, the name refers to a mutant. */
function files(
  id: string,
  rows: [name: string, ends: RegExp, write?: FileFactory][],
): UnfinishedFile[] {
  return rows.map(([name, ends, write = mutant(name)]) => ({ id, name, ends, write }));
}

const successEnding = /^Everything went as expected/;

/**
 * Matches the ending of a scene in which everything written so far works, but `next` is still
 * missing.
 */
export function unfinishedEnding(next: string): RegExp {
  return new RegExp(`^The reference solution filled in for .* Write ${next}, then watch again\\.$`);
}

/** Builds cases from the accepted solutions, which are correct but designed differently. */
function accepted(id: string): UnfinishedFile[] {
  return readdirSync(getAnswerKeyPath(id, 'accepted')).map((name) => ({
    id,
    name,
    ends: successEnding,
    write: async () => edit(getAnswerKeyPath(id, `accepted/${name}`), []),
  }));
}

/** From here on: snippets of the stubs to find, and learner code to replace them with. */
const firstNode = 'return nodes[0]?.name ?? null;';
const creating = '// TODO step 3, Creating (rules 5 to 7): create the missing Pods.';
const create = 'this.#control.create(replicaSet, (replicaSet.spec?.replicas ?? 1) - pods.length);';
const expecting =
  'this.#given.expectations.expectCreations(key, replicaSet.spec!.replicas! - pods.length);';
const active = "throw new NotImplemented('step 1: isActive');";
const fitting: [string, string] = [
  "throw new NotImplemented('step 1: insufficientResources');",
  'return rows.filter((row) => row.requested > row.capacity - row.used);',
];
const usable = "throw new NotImplemented('step 1: usableEndpoints');";
const comparing = `if (run?.state === 'Running') return { name, keep: true };
  return { name, start: restartPolicy === 'Always' || (restartPolicy === 'OnFailure' && !hasSucceeded(run)) };`;
const ending = 'if (!changes.some((each) => each.start || each.keep)) return endPod(attempt);';
const filling = `for (const each of objects) {
  this.#cache.set(keyOf(each), each);
  for (const handler of this.#handlers) handler.onAdd?.(each, true);
}`;

/** Returns the edit that replaces one of a stub's NotImplemented errors with a body. */
function implement(step: string, body: string): [string, string] {
  return [`throw new NotImplemented('${step}');`, body];
}

const storeStep1 = [
  implement(
    'step 1: put',
    `const old = this.#at(key, this.#revision), revision = this.#nextRevision();
    const counts = { createRevision: old?.createRevision ?? revision, version: (old?.version ?? 0) + 1 };
    this.#history.push({ key, value, modRevision: revision, lease: 0, ...counts });
    return { revision };`,
  ),
  implement('step 1: #at', 'return this.#history.findLast((each) => each.key === key);'),
];
const storeStep2: [string, string][] = [
  [
    'return this.#history.findLast((each) => each.key === key);',
    `const last = this.#history.findLast((each) => each.key === key && each.modRevision <= revision);
    return last?.version ? last : undefined;`,
  ],
];
const hubStep1: [string, string][] = [
  ['  constructor(', '  #all = [];\n  constructor('],
  implement('step 1: watch', 'return this.#all.push({ key, seen: this.#history.revision }) - 1;'),
  implement(
    'step 1: drain',
    `const watcher = this.#all[watchId], { revision } = this.#history;
    const events = this.#history.changes(watcher.seen + 1).filter(({ kv }) => kv.key === watcher.key);
    watcher.seen = revision;
    return events.length > 0 ? [{ watchId, revision, events }] : [];`,
  ),
];
const registryStep1 = [
  implement(
    'step 1: get',
    `const [kv] = this.#options.store.range(keyPrefix(this.#strategy.resource, namespace) + name).kvs;
    if (!kv) throw notFound(this.#strategy.resource, name);
    return decode(kv);`,
  ),
  implement(
    'step 1: #write',
    `const key = keyPrefix(this.#strategy.resource, object.metadata.namespace) + object.metadata.name;
    const compare = [{ key, target: 'mod', result: '=', than: revision }];
    const done = this.#options.store.txn({ compare, success: [operationFor(key, object)], failure: [] });
    return done.succeeded ? decode({ value: encode(object), modRevision: done.revision }) : undefined;`,
  ),
];

/** Half-finished files and common mistakes, for each scene. */
export const unfinishedFiles: readonly UnfinishedFile[] = [
  ...files('start/warm-up', [
    ['the stub', /web-1 went to a node that is not ready/, stub()],
    [
      'step 1',
      /not ready/,
      stub([firstNode, 'return nodes.toSorted((a, b) => a.pods - b.pods)[0]!.name;']),
    ],
    ['takes-the-first-ready-node', /web-2 went to node-1 while node-2 had fewer/],
    ['gives-the-node-instead-of-its-name', /web-1 is still waiting/],
    [
      'a throw',
      /line \d+ of start\/warm-up.ts: TypeError.* return nodes\[9\]/,
      stub([firstNode, 'return nodes[9]!.name;']),
    ],
    ['a syntax error', /can't be loaded: start\/warm-up.ts:\d+/, stub([firstNode, 'return (;'])],
  ]),
  ...files('scheduler/node-resources-fit', [
    ['step 1', /pair to wait, but .* 5 of 4 CPUs.* step 2/, stub(fitting)],
    ['knows-no-sidecars', /mesh to wait, but .* step 3/],
    ['forgets-overhead', /vm to wait, but .* step 3/],
    ['does-not-look-at-what-is-used', /late to wait, but .* 6 of 4 CPUs.* step 1/],
    ['equal-does-not-fit', /big-1 on a node, but .* has 3 CPUs free.* step 1/],
    ['prefers-full-nodes', /web-2 on an empty node.* step 4/],
  ]),
  ...files('controllers/replicaset', [
    [
      'step 1',
      unfinishedEnding('step 2'),
      stub([active, 'return !pod.metadata?.deletionTimestamp;']),
    ],
    [
      'a wrong step 1',
      /none appeared while the old one was terminating.* isActive \(step 1/,
      stub([active, 'return true;']),
    ],
    [
      'a-terminating-pod-counts',
      /none appeared while the old one was terminating.* isActive \(step 1/,
    ],
    ['only-running-pods-count', /expected 3 Pods to be created, but .* isActive \(step 1/],
    [
      'step 3',
      /3 Pods to be created, but .* created [4-9].* sync and #adjust \(step 4/,
      stub([creating, create]),
    ],
    ['does-not-expect-creations', /created [4-9].* sync and #adjust \(step 4/],
    [
      'step 4',
      /expected 1 Pod, but .* are 3.* #adjust \(step 6/,
      stub(
        ['mayAct = true', 'mayAct = expectations.satisfied(key)'],
        [creating, `if (pods.length < replicaSet.spec!.replicas!) { ${expecting} ${create} }`],
      ),
    ],
    [
      'a claimOf that counts no Pod',
      /created [4-9].* claimOf \(step 2/,
      async (id) =>
        edit(getAnswerKeyPath(id, 'reference.ts'), [
          ["isSelected ? 'count' : 'release'", "'leave'"],
        ]),
    ],
    [
      'a runaway',
      /expected 3 Pods to be created.* #adjust \(step 3/,
      stub([creating, 'this.#control.create(replicaSet, 20);']),
    ],
    [
      'a loop',
      /The loop on line \d+ .* while \(pods/,
      stub([creating, 'while (pods.length < 3) {}']),
    ],
  ]),
  ...files('etcd/mvcc-store', [
    ['the stub', unfinishedEnding('step 1'), stub()],
    ['step 1', /"2: green" instead of "2: blue".*step 2/, stub(...storeStep1)],
    ['steps 1 and 2', unfinishedEnding('step 3'), stub(...storeStep1, ...storeStep2)],
    ['removes-a-key-from-the-past-too', /"2: no key" instead of "2: blue".*step 3/],
    ['forgets-keys-that-have-not-changed-since', /"4: no key" instead of "4: green".*step 4/],
  ]),
  ...files('etcd/watch', [
    ['step 1', /"3: a=w" is missing.*step 2/, stub(...hubStep1)],
    ['tells-the-last-revision-twice', /"5: a=x" appeared twice.*step 1/],
    ['looks-for-the-previous-value-in-the-present', /instead of "8: del a, was z".*step 3/],
  ]),
  ...files('apiserver/registry', [
    ['step 1', unfinishedEnding('step 2'), stub(...registryStep1)],
    ['last-write-wins', /no update is lost.*"replicas 1" instead of "replicas 3"/],
    ['writes-its-old-decision-again', /"ready 1" is missing.*step 2/],
  ]),
  ...['etcd/mvcc-store', 'etcd/watch', 'apiserver/registry'].flatMap(accepted),
  ...files('kubelet/compute-pod-actions', [
    [
      'step 1',
      /stop app, start app" for Pod web .*old image.* "do nothing".* step 2/,
      stub(
        ["throw new NotImplemented('step 1: compare');", comparing],
        ['// TODO step 1, Containers (rule 4).', ending],
      ),
    ],
    ['restarts-what-has-succeeded', /"end the Pod" for Pod job .* "start app"/],
    ['leaves-what-has-succeeded-with-always', /"start app" for Pod loop .* "end the Pod"/],
    ['goes-on-after-a-failed-init-container', /"start setup" for Pod stuck .* "start app"/],
  ]),
  ...files('controllers/informer-workqueue', [
    [
      'half of step 1',
      unfinishedEnding('step 1'),
      stub(["throw new NotImplemented('step 1: #fill');", filling]),
    ],
    ['misses-deletions', /cache still has web-3 v1.* 2 Pods/],
    ['keeps-a-key-as-often-as-it-was-added', /queue has web-4, web-1, web-4.* 4 Pods/],
    ['drops-what-fails', /queue is empty.* 2 Pods/],
  ]),
  ...files('apiserver/flow-control', [
    [
      'only a constructor',
      unfinishedEnding('arrive'),
      stub(["throw new NotImplemented('FlowControl');", '']),
    ],
    [
      'a file that starts all',
      /at most 2 requests to run, but 3 .*running/,
      stub(
        ["throw new NotImplemented('FlowControl');", ''],
        ["throw new NotImplemented('arrive');", "return [{ id: request.id, do: 'start' }];"],
      ),
    ],
    ['serves-a-level-in-order-of-arrival', /quiet request to start soon.* behind the whole flood/],
    ['lets-one-more-of-a-flow-wait', /at most 24 requests per flow to wait, but 25 .*waiting/],
    ['refuses-with-503', /rejection with 429, but request 27 got do: "refuse", code: 503/],
    ['sends-a-flow-to-the-back-on-each-arrival', /100 of 600 starts \(rule 9\), but loud got \d\./],
    ['sends-a-flow-to-the-back-when-it-is-full', /100 of 600 starts \(rule 9\), but loud got/],
    ['lets-a-level-save-up-while-others-compete', /at most 40 other requests .* \(rule 10\)/],
  ]),
  ...accepted('apiserver/flow-control'),
  ...files('proxy/service-proxy', [
    [
      'step 1',
      unfinishedEnding('step 2'),
      stub([usable, 'return endpoints.filter((each) => each.ready);']),
    ],
    ['gives-every-endpoint-the-same-dice', /25% to .* 42% to/],
    ['sends-to-the-port-of-the-service', /100% to port 18080/],
    ['always-drops', /reject connections immediately/],
  ]),
];
