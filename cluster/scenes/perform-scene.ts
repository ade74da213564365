import type { Mismatch, Scene } from '#scene';
import { clearEarlierScenes, clearScene } from './clear-scenes.ts';
import type { SceneConnection } from './scene-connection.ts';
import type { SceneEvent } from './scene-event.ts';
import { SceneStage } from './scene-stage.ts';

/** Who sees a scene. */
export interface Audience {
  readonly tell: (event: SceneEvent) => void;
  /** Stops the scene. */
  readonly signal?: AbortSignal;
}

/** Plays a scene in a new namespace, and cleans up however it ends. Gives what the scene gives, or rejects with what has stopped it. */
export async function performScene(
  { listens, play }: Scene,
  connection: SceneConnection,
  { tell, signal }: Audience,
): Promise<string | Mismatch> {
  const { namespace } = connection;
  const ask: SceneConnection['ask'] = async (request) => {
    signal?.throwIfAborted();
    return connection.ask(request);
  };
  const stage = new SceneStage({ namespace, listens, tell, connection: { ...connection, ask } });
  await clearEarlierScenes(connection);
  await stage.cluster.create('namespaces', { metadata: { name: namespace, labels: stage.labels } });
  try {
    await stage.until('its namespace', () => stage.cluster.get('serviceaccounts', 'default'));
    return await play(stage);
  } finally {
    // If the cluster is gone, the next scene cleans up.
    await leaveStage(stage, connection).catch(() => {});
  }
}

async function leaveStage(stage: SceneStage, connection: SceneConnection): Promise<void> {
  await connection.ask({ tap: null });
  for (const hangUp of stage.watches) await connection.ask({ hangUp });
  await clearScene(stage.namespace, connection);
}
