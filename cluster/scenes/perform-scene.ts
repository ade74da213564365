import type { Mismatch, Scene } from '#scene';
import { t } from '../../text/messages.ts';
import { clearEarlierScenes, clearScene } from './clear-scenes.ts';
import type { SceneConnection } from './scene-connection.ts';
import type { SceneEvent } from './scene-event.ts';
import { SceneStage } from './scene-stage.ts';

/** Receives a scene's events, and can cancel it. */
export interface SceneListener {
  readonly emit: (event: SceneEvent) => void;
  readonly signal?: AbortSignal;
}

/**
 * Plays a scene in a new namespace and always cleans up afterward. Returns the scene's result, or
 * rejects with the error that stopped it.
 */
export async function performScene(
  { listens, play }: Scene,
  connection: SceneConnection,
  { emit, signal }: SceneListener,
): Promise<string | Mismatch> {
  const { namespace } = connection;
  const send: SceneConnection['request'] = async (request) => {
    signal?.throwIfAborted();
    return connection.request(request);
  };
  const stage = new SceneStage({
    namespace,
    listens,
    emit,
    connection: { ...connection, request: send },
  });
  await clearEarlierScenes(connection);
  await stage.cluster.create('namespaces', { metadata: { name: namespace, labels: stage.labels } });
  try {
    await stage.until(t('its namespace'), () => stage.cluster.get('serviceaccounts', 'default'));
    return await play(stage);
  } finally {
    // If the cluster is gone, the next scene will clean up.
    await cleanUp(stage, connection).catch(() => {});
  }
}

async function cleanUp(stage: SceneStage, connection: SceneConnection): Promise<void> {
  await connection.request({ tap: null });
  for (const hangUp of stage.watches) await connection.request({ hangUp });
  await clearScene(stage.namespace, connection);
}
