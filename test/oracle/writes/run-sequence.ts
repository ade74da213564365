import { randomBytes } from 'node:crypto';
import type { Tree } from '../changes.ts';
import type { Response, Server } from '../server.ts';
import {
  buildRequest,
  getCollectionUrl,
  getObjectUrl,
  namespace,
  type Target,
} from './build-request.ts';
import { customKinds } from './custom-kinds.ts';
import { findKind } from './kinds.ts';
import { Normalizer } from './normalize.ts';
import type { Outcome, RunSequence, Sequence } from './sequence.ts';

/** Sequences mostly wait for the next second, so many can run at once. */
const maxRunning = 150;

/** Creates the namespace and the CRDs on a new server, and returns a function to run sequences. */
export async function prepareServer(server: Server): Promise<RunSequence> {
  await create(server, '/api/v1/namespaces', { metadata: { name: namespace } });
  // A mounted token would give each Pod a volume with a random name.
  await create(server, `/api/v1/namespaces/${namespace}/serviceaccounts`, {
    metadata: { name: 'default' },
    automountServiceAccountToken: false,
  });
  for (const { definition } of customKinds)
    await create(server, '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', definition!);
  for (const kind of customKinds) {
    while ((await send(server, 'GET', getCollectionUrl(kind))).code === 404) await server.settle(1);
  }
  const queues: Promise<unknown>[] = [];
  let count = 0;
  return (sequence) => {
    const index = count++ % maxRunning;
    const outcomes = Promise.resolve(queues[index]).then(() => runSequence(server, sequence));
    queues[index] = outcomes;
    return outcomes;
  };
}

function send(server: Server, method: string, url: string, body?: Tree): Promise<Response> {
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  const headers = { 'content-type': type };
  return server.send({ method, url, headers, body: JSON.stringify(body) ?? '' });
}

async function create(server: Server, url: string, object: Tree): Promise<void> {
  const { code, body } = await send(server, 'POST', url, object);
  if (code !== 201) throw new Error(`POST ${url} was rejected: ${body}`);
}

/**
 * Gives each write a second of its own. Times in managedFields are whole seconds, and they decide
 * the order of the entries and whether a write changes anything.
 */
async function runSequence(server: Server, sequence: Sequence): Promise<Outcome[]> {
  const kind = findKind(sequence.kind);
  const target = { kind, name: `sample-${randomBytes(6).toString('hex')}` };
  const normalizer = new Normalizer(target.name);
  const outcomes: Outcome[] = [];
  let read: Response | undefined;
  for (const write of sequence.writes) {
    await server.nextSecond();
    if (write.apiVersion || write.subresource === 'scale')
      read = await send(server, 'GET', getObjectUrl(target, write));
    const current = read?.code === 200 ? JSON.parse(read.body) : undefined;
    const response = await server.send(buildRequest(target, write, current));
    read = await send(server, 'GET', getObjectUrl(target));
    outcomes.push(normalizer.toOutcome(response, read));
  }
  if (kind.name === 'Service') await release(server, target);
  return outcomes;
}

/** Deletes a Service, because a server only has so many node ports. */
async function release(server: Server, target: Target): Promise<void> {
  await send(server, 'PATCH', getObjectUrl(target), { metadata: { finalizers: null } });
  await send(server, 'DELETE', getObjectUrl(target));
}
