import { randomBytes } from 'node:crypto';
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { partNames } from '#cluster';
import type { Scene } from '#scene';
import type { RunningCluster } from '../daemon/running-cluster.ts';
import { performScene, type SceneListener } from './perform-scene.ts';
import { buildSceneBundle } from './scene-bundle.ts';
import { describeMismatch, type SceneEnd } from './scene-event.ts';
import { StandaloneFiles } from './standalone-files.ts';

const pollIntervalMs = 100;
const requestTimeoutMs = 3000;

/** A workspace and its live cluster. */
export interface LiveWorkspace {
  readonly root: string;
  readonly cluster: RunningCluster;
}

/**
 * Plays a scene on a live cluster with the workspace's current files, which must have passed their
 * tests.
 */
export async function playLive(
  scene: Scene,
  { root, cluster }: LiveWorkspace,
  listener: SceneListener,
): Promise<SceneEnd> {
  await cluster.loadParts(Object.keys(scene.listens));
  const files = new StandaloneFiles((id) =>
    buildSceneBundle(root, [...partNames, id], [id], 'none'),
  );
  const connection = {
    namespace: `scene-${randomBytes(2).toString('hex')}`,
    isSimulated: false,
    call: files.call,
    request: cluster.request,
    pause: () => setTimeout(pollIntervalMs),
    visit: (address: string, port: number) => findResponder(cluster, address, port),
  };
  await cluster.trustNamespaces(connection.namespace);
  const result = await performScene(scene, connection, listener).finally(files.close);
  if (typeof result === 'string') return { kind: 'end', ok: true, text: result };
  return { kind: 'end', ok: false, text: describeMismatch(result) };
}

/**
 * Returns the name of the Pod that responds. The `web` image starts its response with that name.
 */
async function findResponder(cluster: RunningCluster, address: string, port: number) {
  const endpoints = await cluster.listReachable();
  const endpoint = endpoints.find(
    ({ target }) => target.address === address && target.port === port,
  );
  if (!endpoint) return undefined;
  if (!endpoint.at) throw new Error(endpoint.problem);
  const options = { ...endpoint.at, agent: false, signal: AbortSignal.timeout(requestTimeoutMs) };
  const page = new Promise<string>((resolve, reject) => {
    get(options, (response) => resolve(text(response))).on('error', reject);
  });
  return (await page.catch(() => undefined))?.split(' ')[0];
}
