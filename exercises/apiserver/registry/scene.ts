import type { ConfigMap, RangeResponse, Stored, WatchEvent } from 'course/kit';
import {
  Board,
  type Call,
  formatEach,
  type Mismatch,
  type RigResult,
  type Scene,
  type Stage,
  type StandaloneStage,
} from '#scene';

const exercise = 'apiserver/registry';
const [learnerPartName, storedPartName] = ['your registry', 'web in etcd'];
const webKey = '/registry/deployments/default/web';
const clusterCreate = 'Registry.create';

/** The fields of a Deployment that the picture shows. */
interface WebDeployment {
  readonly metadata?: { readonly name?: string; readonly resourceVersion?: string };
  readonly spec?: { readonly replicas?: number; readonly image?: string };
  readonly status?: { readonly ready?: number };
}

/** A request and its expected outcome. */
interface Request {
  readonly client: string;
  readonly method: 'create' | 'update' | 'updateStatus';
  readonly body: WebDeployment;
  readonly rule: string;
  /** The expected response: `version 3`, or the error. */
  readonly expectedResponse: string;
  /** The expected contents of etcd afterward. */
  readonly expectedStored: WebDeployment;
}

/**
 * Demonstrates the learner's registry, the apiserver layer that stores objects in etcd. Two clients
 * and a controller write one Deployment, then a watcher follows along. Each segment returns a
 * Mismatch if a result is wrong. Versions are etcd revisions, so the first write gets version 2.
 */
export const scene: Scene = {
  listens: { [exercise]: [clusterCreate] },
  standalone: playStandalone,
  play: async (stage) => (await playStandalone(stage)) ?? createInCluster(stage),
};

function playStandalone(stage: StandaloneStage): Promise<Mismatch | undefined> {
  const parts = [
    { name: 'client 1' },
    { name: learnerPartName, mine: true },
    { name: storedPartName, note: 'nothing' },
  ];
  return new Board(stage, exercise, parts).play([create, update, race, updateStatus, watch]);
}

async function create(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    'Step 1: Client 1 creates the Deployment web. Then client 2 tries the same name.',
    'kubectl create deployment web --image=v1',
  );
  const shared = { method: 'create', expectedStored: createWeb(1, 'v1') } as const;
  return (
    (await send(board, {
      ...shared,
      client: 'client 1',
      body: createWeb(1, 'v1'),
      rule: 'web to be stored, with the revision of its write (step 1)',
      expectedResponse: 'version 2',
    })) ??
    send(board, {
      ...shared,
      client: 'client 2',
      body: createWeb(9, 'v9'),
      rule: 'the second web to be rejected (step 1)',
      expectedResponse: 'error AlreadyExists',
    })
  );
}

async function update(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    'Step 2: Both clients have read version 2. Client 1 sets 3 replicas. Then client 2 sends its stale copy with a new image.',
    'kubectl replace -f web.yaml',
  );
  const shared = { method: 'update', expectedStored: createWeb(3, 'v1') } as const;
  return (
    (await send(board, {
      ...shared,
      client: 'client 1',
      body: createWeb(3, 'v1', { version: 2 }),
      rule: "client 1's update to be stored (step 2)",
      expectedResponse: 'version 3',
    })) ??
    send(board, {
      ...shared,
      client: 'client 2',
      body: createWeb(1, 'v2', { version: 2 }),
      rule: 'the stale copy to be rejected, so no update is lost (step 2)',
      expectedResponse: 'error Conflict',
    })
  );
}

/**
 * Checks that an update retries when it loses a race. `etcd.putFirst` schedules a competing write
 * just before the registry's next transaction.
 */
async function race(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    'Client 2 retries without a version. Between your read and your write, a controller writes "ready 1".',
  );
  const [kv] = (await board.call<RangeResponse>('etcd.range', webKey)).value!.kvs;
  const concurrentWrite = { ...JSON.parse(kv!.value), status: { ready: 1 } };
  await board.call('etcd.putFirst', webKey, JSON.stringify(concurrentWrite));
  return send(board, {
    client: 'client 2',
    method: 'update',
    body: createWeb(3, 'v2'),
    rule: 'both the new image and "ready 1" to be kept (step 2)',
    expectedResponse: 'version 5',
    expectedStored: createWeb(3, 'v2', { ready: 1 }),
  });
}

async function updateStatus(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    'Step 3: A controller reports "ready 3". Its copy has a stale spec.',
    'kubectl replace --subresource=status -f web.yaml',
  );
  return send(board, {
    client: 'controller',
    method: 'updateStatus',
    body: createWeb(1, 'v1', { ready: 3 }),
    rule: 'only the status to change (step 3)',
    expectedResponse: 'version 6',
    expectedStored: createWeb(3, 'v2', { ready: 3 }),
  });
}

async function watch(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    'Step 4: A watcher asks for all changes after version 5. Then db is created and web is deleted.',
    'kubectl get deployments --watch --output-watch-events',
  );
  await board.call('watcher.open', 'default', { resourceVersion: '5' });
  board.remove('controller');
  await board.call('registry.create', { metadata: { name: 'db' } });
  await board.call('registry.delete', 'default', 'web');
  const [rule, remaining] = ['web to be deleted (step 2)', await readStored(board)];
  const storeMismatch = board.compare(storedPartName, {
    rule,
    expected: [],
    actual: remaining,
    mine: false,
  });
  const events = await board.call<WatchEvent<WebDeployment>[]>('watcher.drain');
  const actual = formatEach(events, ({ type, object }) => {
    const { name, resourceVersion } = (object as WebDeployment | undefined)?.metadata ?? {};
    return `${resourceVersion}: ${type} ${name}`;
  });
  const mismatch = board.compare('watcher', {
    rule: 'each change after version 5, once, with its version (step 4)',
    expected: ['6: MODIFIED web', '7: ADDED db', '8: DELETED web'],
    actual,
    mine: events.mine,
  });
  await board.showCall(events, {
    asked: 'watch(after version 5).drain()',
    answered: actual.join(', ') || 'no events',
    meaning: '',
    arrow: { from: learnerPartName, to: 'watcher', label: 'events' },
  });
  return storeMismatch ?? mismatch;
}

/** Sends a request, then checks and draws the client's response and the actual contents of etcd. */
async function send(board: Board, request: Request): Promise<Mismatch | undefined> {
  const { client, method, body, rule, expectedStored } = request;
  const result = await board.call<WebDeployment>(`registry.${method}`, body);
  const { mine } = result;
  const answered = formatResponse(result);
  board.remove('client 1', 'client 2', learnerPartName, storedPartName);
  const responseMismatch = board.compare(client, {
    rule,
    expected: [request.expectedResponse],
    actual: [answered],
    mine,
  });
  board.set({ name: learnerPartName, mine: true });
  const actual = await readStored(board);
  const storeMismatch = board.compare(storedPartName, {
    rule,
    expected: formatFields(expectedStored),
    actual,
    mine,
  });
  const rejection = result.refused && { to: client, label: result.refused };
  await board.showCall(result, {
    asked: `${method}(web: ${formatFields(body).join(', ')})`,
    answered,
    meaning: '',
    arrow: { from: learnerPartName, to: storedPartName, label: 'write', ...rejection },
  });
  return storeMismatch ?? responseMismatch;
}

async function readStored(board: Board): Promise<string[]> {
  const [kv] = (await board.call<RangeResponse>('etcd.range', webKey)).value!.kvs;
  return kv ? formatFields({ ...JSON.parse(kv.value), metadata: {} }) : [];
}

async function createInCluster(stage: Stage): Promise<string> {
  const board = new Board(stage, exercise, [
    { name: learnerPartName, mine: true },
    { name: 'etcd' },
  ]);
  await stage.step(
    'Now the scene creates a ConfigMap in your cluster.',
    'kubectl create configmap settings',
  );
  await stage.cluster.create('configmaps', { metadata: { name: 'settings' } });
  await stage.show(clusterCreate, ({ result }: Call<[ConfigMap], Stored<ConfigMap>>) => {
    if (result?.metadata.name !== 'settings') return undefined;
    const answered = `version ${result.metadata.resourceVersion}`;
    board.set({
      name: 'etcd',
      items: [{ text: `settings, ${answered}`, state: 'new', mine: true }],
    });
    const arrow = { from: learnerPartName, to: 'etcd', label: 'write' };
    return { asked: 'create(ConfigMap settings)', answered, meaning: '', arrow };
  });
  return 'Every object in your cluster now goes through your registry.';
}

function createWeb(
  replicas: number,
  image: string,
  options: { version?: number; ready?: number } = {},
): WebDeployment {
  const { version, ready } = options;
  return {
    metadata: { name: 'web', ...(version && { resourceVersion: String(version) }) },
    spec: { replicas, image },
    ...(ready && { status: { ready } }),
  };
}

function formatFields({ metadata, spec, status }: WebDeployment): string[] {
  const fields = { ...spec, ready: status?.ready, version: metadata?.resourceVersion };
  return Object.entries(fields).flatMap(([name, value]) => (value ? [`${name} ${value}`] : []));
}

function formatResponse({ value, refused }: RigResult<WebDeployment>): string {
  if (refused) return `error ${refused}`;
  const version = value?.metadata?.resourceVersion;
  return version ? `version ${version}` : 'no version';
}
