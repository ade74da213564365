import type { ConfigMap, RangeResponse, Stored, WatchEvent } from 'course/kit';
import {
  type Answer,
  Board,
  type Call,
  type LoneStage,
  type Mismatch,
  type Scene,
  type Stage,
  tellEach,
} from '#scene';

const exercise = 'apiserver/registry';
const [you, stored] = ['your registry', 'web in etcd'];
const webKey = '/registry/deployments/default/web';
const clusterCreate = 'Registry.create';

/** As much of a Deployment as the picture shows. */
interface Web {
  readonly metadata?: { readonly name?: string; readonly resourceVersion?: string };
  readonly spec?: { readonly replicas?: number; readonly image?: string };
  readonly status?: { readonly ready?: number };
}

/** One request, and what must come of it. */
interface Request {
  readonly client: string;
  readonly method: 'create' | 'update' | 'updateStatus';
  readonly sent: Web;
  readonly rule: string;
  /** `version 3`, or the refusal. */
  readonly answer: string;
  /** What etcd holds afterwards. */
  readonly holds: Web;
}

/** Two clients and a controller write one Deployment, and a watcher follows. */
export const scene: Scene = {
  listens: { [exercise]: [clusterCreate] },
  alone,
  play: async (stage) => (await alone(stage)) ?? createInCluster(stage),
};

function alone(stage: LoneStage): Promise<Mismatch | undefined> {
  const parts = [
    { name: 'client 1' },
    { name: you, mine: true },
    { name: stored, note: 'nothing' },
  ];
  return new Board(stage, exercise, parts).play([create, update, race, updateStatus, watch]);
}

async function create(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    'Step 1: Client 1 creates the Deployment web. Then client 2 tries the same name.',
    'kubectl create deployment web --image=v1',
  );
  const both = { method: 'create', holds: web(1, 'v1') } as const;
  return (
    (await send(board, {
      ...both,
      client: 'client 1',
      sent: web(1, 'v1'),
      rule: 'web to be stored, with the revision of its write (step 1)',
      answer: 'version 2',
    })) ??
    send(board, {
      ...both,
      client: 'client 2',
      sent: web(9, 'v9'),
      rule: 'the second web to be rejected (step 1)',
      answer: 'error AlreadyExists',
    })
  );
}

async function update(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    'Step 2: Both clients have read version 2. Client 1 sets 3 replicas. Then client 2 sends its stale copy with a new image.',
    'kubectl replace -f web.yaml',
  );
  const both = { method: 'update', holds: web(3, 'v1') } as const;
  return (
    (await send(board, {
      ...both,
      client: 'client 1',
      sent: web(3, 'v1', { version: 2 }),
      rule: "client 1's update to be stored (step 2)",
      answer: 'version 3',
    })) ??
    send(board, {
      ...both,
      client: 'client 2',
      sent: web(1, 'v2', { version: 2 }),
      rule: 'the stale copy to be rejected, so no update is lost (step 2)',
      answer: 'error Conflict',
    })
  );
}

async function race(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    'Client 2 retries without a version. Between your read and your write, a controller writes "ready 1".',
  );
  const [kv] = (await board.ask<RangeResponse>('etcd.range', webKey)).value!.kvs;
  const faster = { ...JSON.parse(kv!.value), status: { ready: 1 } };
  await board.ask('etcd.putFirst', webKey, JSON.stringify(faster));
  return send(board, {
    client: 'client 2',
    method: 'update',
    sent: web(3, 'v2'),
    rule: 'both the new image and "ready 1" to be kept (step 2)',
    answer: 'version 5',
    holds: web(3, 'v2', { ready: 1 }),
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
    sent: web(1, 'v1', { ready: 3 }),
    rule: 'only the status to change (step 3)',
    answer: 'version 6',
    holds: web(3, 'v2', { ready: 3 }),
  });
}

async function watch(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    'Step 4: A watcher asks for all changes after version 5. Then db is created and web is deleted.',
    'kubectl get deployments --watch --output-watch-events',
  );
  await board.ask('watcher.open', 'default', { resourceVersion: '5' });
  board.remove('controller');
  await board.ask('registry.create', { metadata: { name: 'db' } });
  await board.ask('registry.delete', 'default', 'web');
  const [rule, left] = ['web to be deleted (step 2)', await readStored(board)];
  const kept = board.compare(stored, { rule, wanted: [], came: left, mine: false });
  const events = await board.ask<WatchEvent<Web>[]>('watcher.drain');
  const came = tellEach(events, ({ type, object }) => {
    const { name, resourceVersion } = (object as Web | undefined)?.metadata ?? {};
    return `${resourceVersion}: ${type} ${name}`;
  });
  const mismatch = board.compare('watcher', {
    rule: 'each change after version 5, once, with its version (step 4)',
    wanted: ['6: MODIFIED web', '7: ADDED db', '8: DELETED web'],
    came,
    mine: events.mine,
  });
  await board.tell(events, {
    asked: 'watch(after version 5).drain()',
    answered: came.join(', ') || 'no events',
    meaning: '',
    travels: { from: you, to: 'watcher', label: 'events' },
  });
  return kept ?? mismatch;
}

/** The picture has the client with its answer, and what etcd really holds. */
async function send(board: Board, request: Request): Promise<Mismatch | undefined> {
  const { client, method, sent, rule, holds } = request;
  const answer = await board.ask<Web>(`registry.${method}`, sent);
  const { mine } = answer;
  const answered = tellAnswer(answer);
  board.remove('client 1', 'client 2', you, stored);
  const told = board.compare(client, { rule, wanted: [request.answer], came: [answered], mine });
  board.set({ name: you, mine: true });
  const came = await readStored(board);
  const kept = board.compare(stored, { rule, wanted: tellFields(holds), came, mine });
  const refusal = answer.refused && { to: client, label: answer.refused };
  await board.tell(answer, {
    asked: `${method}(web: ${tellFields(sent).join(', ')})`,
    answered,
    meaning: '',
    travels: { from: you, to: stored, label: 'write', ...refusal },
  });
  return kept ?? told;
}

async function readStored(board: Board): Promise<string[]> {
  const [kv] = (await board.ask<RangeResponse>('etcd.range', webKey)).value!.kvs;
  return kv ? tellFields({ ...JSON.parse(kv.value), metadata: {} }) : [];
}

async function createInCluster(stage: Stage): Promise<string> {
  const board = new Board(stage, exercise, [{ name: you, mine: true }, { name: 'etcd' }]);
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
    const travels = { from: you, to: 'etcd', label: 'write' };
    return { asked: 'create(ConfigMap settings)', answered, meaning: '', travels };
  });
  return 'Every object in your cluster now goes through your registry.';
}

function web(
  replicas: number,
  image: string,
  more: { version?: number; ready?: number } = {},
): Web {
  const { version, ready } = more;
  return {
    metadata: { name: 'web', ...(version && { resourceVersion: String(version) }) },
    spec: { replicas, image },
    ...(ready && { status: { ready } }),
  };
}

function tellFields({ metadata, spec, status }: Web): string[] {
  const fields = { ...spec, ready: status?.ready, version: metadata?.resourceVersion };
  return Object.entries(fields).flatMap(([name, value]) => (value ? [`${name} ${value}`] : []));
}

function tellAnswer({ value, refused }: Answer<Web>): string {
  if (refused) return `error ${refused}`;
  const version = value?.metadata?.resourceVersion;
  return version ? `version ${version}` : 'no version';
}
