import type { ConfigMap, RangeResponse, Stored, WatchEvent } from 'course/kit';
import {
  type Act,
  Board,
  type Call,
  formatEach,
  joinPhrases,
  learnerPart,
  type Mismatch,
  msg,
  type RigResult,
  type Rule,
  type Scene,
  type Stage,
  type StandaloneStage,
  t,
} from '#scene';

const exercise = 'apiserver/registry';
const learnerPartName = msg('scene::your registry');
const storedPartName = msg('web in etcd');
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
  readonly rule: Rule;
  /** The version that was written, or the reason for the error. */
  readonly expectedResponse: { readonly version: number } | { readonly reason: string };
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
  referenceName: msg('scene::the registry'),
  standalone: playStandalone,
  before: { 3: { standalone: (stage) => playStandalone(stage, [reportWithUpdate]) } },
  play: async (stage) => (await playStandalone(stage)) ?? createInCluster(stage),
};

function playStandalone(
  stage: StandaloneStage,
  lastActs: readonly Act[] = [updateStatus, watch],
): Promise<Mismatch | undefined> {
  const parts = [
    { name: t('scene::client 1') },
    learnerPart(learnerPartName),
    { name: t(storedPartName), note: t('scene::nothing') },
  ];
  return new Board(stage, exercise, parts).play([create, update, race, ...lastActs]);
}

async function create(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    t('Step 1: Client 1 creates the Deployment web. Then client 2 tries the same name.'),
    'kubectl create deployment web --image=v1',
  );
  const shared = { method: 'create', expectedStored: createWeb(1, 'v1') } as const;
  return (
    (await send(board, {
      ...shared,
      client: t('scene::client 1'),
      body: createWeb(1, 'v1'),
      rule: { step: 1, text: t('web to be stored, with the revision of its write') },
      expectedResponse: { version: 2 },
    })) ??
    send(board, {
      ...shared,
      client: t('scene::client 2'),
      body: createWeb(9, 'v9'),
      rule: { step: 1, text: t('the second web to be rejected') },
      expectedResponse: { reason: 'AlreadyExists' },
    })
  );
}

async function update(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    t(
      'Step 2: Both clients have read version 2. Client 1 sets 3 replicas. Then client 2 sends its stale copy with a new image.',
    ),
    'kubectl replace -f web.yaml',
  );
  const shared = { method: 'update', expectedStored: createWeb(3, 'v1') } as const;
  return (
    (await send(board, {
      ...shared,
      client: t('scene::client 1'),
      body: createWeb(3, 'v1', { version: 2 }),
      rule: { step: 2, text: t("client 1's update to be stored") },
      expectedResponse: { version: 3 },
    })) ??
    send(board, {
      ...shared,
      client: t('scene::client 2'),
      body: createWeb(1, 'v2', { version: 2 }),
      rule: { step: 2, text: t('the stale copy to be rejected, so no update is lost') },
      expectedResponse: { reason: 'Conflict' },
    })
  );
}

/**
 * Checks that an update retries when it loses a race. `etcd.putFirst` schedules a competing write
 * just before the registry's next transaction.
 */
async function race(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    t(
      'Client 2 retries without a version. Between your read and your write, a controller writes "ready 1".',
    ),
  );
  const [kv] = (await board.call<RangeResponse>('etcd.range', webKey)).value!.kvs;
  const concurrentWrite = { ...JSON.parse(kv!.value), status: { ready: 1 } };
  await board.call('etcd.putFirst', webKey, JSON.stringify(concurrentWrite));
  return send(board, {
    client: t('scene::client 2'),
    method: 'update',
    body: createWeb(3, 'v2'),
    rule: { step: 2, text: t('both the new image and "ready 1" to be kept') },
    expectedResponse: { version: 5 },
    expectedStored: createWeb(3, 'v2', { ready: 1 }),
  });
}

async function updateStatus(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    t('Step 3: A controller reports "ready 3". Its copy has a stale spec.'),
    'kubectl replace --subresource=status -f web.yaml',
  );
  return reportStatus(board, 'updateStatus');
}

/** Without `updateStatus`, a controller's report takes the whole object back to its stale copy. */
async function reportWithUpdate(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    t(
      'A controller reports "ready 3". You have no updateStatus yet, so it calls update, and its copy has a stale spec.',
    ),
    'kubectl replace -f web.yaml',
  );
  return reportStatus(board, 'update');
}

function reportStatus(board: Board, method: Request['method']): Promise<Mismatch | undefined> {
  return send(board, {
    client: t('scene::controller'),
    method,
    body: createWeb(1, 'v1', { ready: 3 }),
    rule: { step: 3, text: t("a controller's status report to leave the spec alone") },
    expectedResponse: { version: 6 },
    expectedStored: createWeb(3, 'v2', { ready: 3 }),
  });
}

async function watch(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    t(
      'Step 4: A watcher asks for all changes after version 5. Then db is created and web is deleted.',
    ),
    'kubectl get deployments --watch --output-watch-events',
  );
  await board.call('watcher.open', 'default', { resourceVersion: '5' });
  board.remove(t('scene::controller'));
  await board.call('registry.create', { metadata: { name: 'db' } });
  await board.call('registry.delete', 'default', 'web');
  const rule = { step: 2, text: t('web to be deleted') };
  const remaining = await readStored(board);
  const storeMismatch = board.compare(t(storedPartName), {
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
    rule: { step: 4, text: t('each change after version 5, once, with its version') },
    expected: ['6: MODIFIED web', '7: ADDED db', '8: DELETED web'],
    actual,
    mine: events.mine,
  });
  await board.showCall(events, {
    asked: t('watch(after version 5).drain()'),
    answered: joinPhrases(actual) || t('scene::no events'),
    meaning: '',
    arrow: { from: t(learnerPartName), to: 'watcher', label: t('scene::events') },
  });
  return storeMismatch ?? mismatch;
}

/** Sends a request, then checks and draws the client's response and the actual contents of etcd. */
async function send(board: Board, request: Request): Promise<Mismatch | undefined> {
  const { client, method, body, rule, expectedStored } = request;
  const result = await board.call<WebDeployment>(`registry.${method}`, body);
  const { mine } = result;
  const response = () => formatResponse(result);
  board.remove(t('scene::client 1'), t('scene::client 2'), t(learnerPartName), t(storedPartName));
  const responseMismatch = board.compare(client, {
    rule,
    expected: [() => formatExpected(request)],
    actual: [response],
    mine,
  });
  board.set(learnerPart(learnerPartName));
  const actual = await readStored(board);
  const storeMismatch = board.compare(t(storedPartName), {
    rule,
    expected: formatFields(expectedStored),
    actual,
    mine,
  });
  const rejection = result.refused && { to: client, label: result.refused };
  await board.showCall(result, {
    asked: `${method}(web: ${formatFields(body).join(', ')})`,
    answered: response(),
    meaning: '',
    arrow: {
      from: t(learnerPartName),
      to: t(storedPartName),
      label: t('scene::write'),
      ...rejection,
    },
  });
  return storeMismatch ?? responseMismatch;
}

async function readStored(board: Board): Promise<string[]> {
  const [kv] = (await board.call<RangeResponse>('etcd.range', webKey)).value!.kvs;
  return kv ? formatFields({ ...JSON.parse(kv.value), metadata: {} }) : [];
}

async function createInCluster(stage: Stage): Promise<string> {
  const board = new Board(stage, exercise, [learnerPart(learnerPartName), { name: 'etcd' }]);
  await stage.step(
    t('Now the scene creates a ConfigMap in your cluster.'),
    'kubectl create configmap settings',
  );
  await stage.cluster.create('configmaps', { metadata: { name: 'settings' } });
  await stage.show(clusterCreate, ({ result }: Call<[ConfigMap], Stored<ConfigMap>>) => {
    if (result?.metadata.name !== 'settings') return undefined;
    const answered = t('scene::version {version}', { version: result.metadata.resourceVersion });
    board.set({
      name: 'etcd',
      items: [{ text: `settings, ${answered}`, state: 'new', mine: true }],
    });
    const arrow = { from: t(learnerPartName), to: 'etcd', label: t('scene::write') };
    return { asked: 'create(ConfigMap settings)', answered, meaning: '', arrow };
  });
  return t('Every object in your cluster now goes through your registry.');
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
  if (refused) return t('scene::error {reason}', { reason: refused });
  const version = value?.metadata?.resourceVersion;
  return version ? t('scene::version {version}', { version }) : t('scene::no version');
}

function formatExpected({ expectedResponse: response }: Request): string {
  return 'reason' in response
    ? t('scene::error {reason}', response)
    : t('scene::version {version}', response);
}
