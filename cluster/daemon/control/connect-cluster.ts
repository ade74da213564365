import { createConnection } from 'node:net';
import { ClusterFolder } from '../cluster-folder.ts';
import { findRunningRecord } from '../find-running-record.ts';
import { getControlSocketPath } from '../running-record.ts';
import type { ClusterView, LiveCluster } from './cluster-view.ts';
import { sendControlRequest, streamControlResponses } from './control-client.ts';

/** Subscribes to a workspace's cluster. Returns undefined if it isn't running. */
export async function connectCluster(root: string): Promise<LiveCluster | undefined> {
  const running = await findRunningRecord(new ClusterFolder(root));
  return running && connectToSocket(getControlSocketPath(running));
}

function connectToSocket(path: string): LiveCluster {
  const socket = createConnection(path);
  const listeners = new Set<(view: ClusterView) => void>();
  let latestView: ClusterView | undefined;
  const listen = async () => {
    for await (const view of streamControlResponses(socket, { ask: 'follow' })) {
      latestView = view as ClusterView;
      for (const listener of listeners) listener(latestView);
    }
  };
  return {
    follow(listener) {
      listeners.add(listener);
      if (latestView) listener(latestView);
      return () => listeners.delete(listener);
    },
    interfere: async (action) =>
      void (await sendControlRequest(path, { ask: 'interfere', deed: action })),
    ended: listen().catch(() => {}),
    close: () => socket.destroy(),
  };
}
