import { randomBytes } from 'node:crypto';
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { partNames } from '#cluster';
import type { Scene } from '#scene';
import type { RunningCluster } from '../daemon/running-cluster.ts';
import { LoneFiles } from './lone-file.ts';
import { type Audience, performScene } from './perform-scene.ts';
import { castScene } from './scene-cast.ts';
import { type SceneEnd, tellMismatch } from './scene-event.ts';

const pauseMs = 100;
const visitMs = 3000;

/** The live cluster of the workspace `root`. */
export interface LivePlace {
  readonly root: string;
  readonly cluster: RunningCluster;
}

/** Plays a scene in a live cluster, with the files that the workspace has now. They must have passed. */
export async function playLive(
  scene: Scene,
  { root, cluster }: LivePlace,
  audience: Audience,
): Promise<SceneEnd> {
  await cluster.use(Object.keys(scene.listens));
  const files = new LoneFiles((id) => castScene(root, [...partNames, id], [id], 'none'));
  const connection = {
    namespace: `scene-${randomBytes(2).toString('hex')}`,
    isSimulated: false,
    call: files.call,
    ask: cluster.ask,
    pause: () => setTimeout(pauseMs),
    visit: (address: string, port: number) => visit(cluster, address, port),
  };
  const last = await performScene(scene, connection, audience).finally(files.close);
  if (typeof last === 'string') return { kind: 'end', ok: true, text: last };
  return { kind: 'end', ok: false, text: tellMismatch(last) };
}

/** The image `web` begins its answer with the name of its Pod. */
async function visit(cluster: RunningCluster, address: string, port: number) {
  const places = await cluster.places();
  const place = places.find(({ target }) => target.address === address && target.port === port);
  if (!place) return undefined;
  if (!place.at) throw new Error(place.problem);
  const options = { ...place.at, agent: false, signal: AbortSignal.timeout(visitMs) };
  const page = new Promise<string>((resolve, reject) => {
    get(options, (answer) => resolve(text(answer))).on('error', reject);
  });
  return (await page.catch(() => undefined))?.split(' ')[0];
}
