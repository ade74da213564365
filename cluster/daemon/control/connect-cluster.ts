import { createConnection } from 'node:net';
import { ClusterFolder } from '../cluster-folder.ts';
import { findRunning } from '../find-running.ts';
import { controlSocket } from '../running-record.ts';
import type { ClusterView, LiveCluster } from './cluster-view.ts';
import { askControl, readAnswers } from './control-client.ts';

/** Follows the cluster of a workspace; undefined when it does not run. */
export async function connectCluster(root: string): Promise<LiveCluster | undefined> {
  const running = await findRunning(new ClusterFolder(root));
  return running && followCluster(controlSocket(running));
}

function followCluster(path: string): LiveCluster {
  const socket = createConnection(path);
  const followers = new Set<(view: ClusterView) => void>();
  let last: ClusterView | undefined;
  const listen = async () => {
    for await (const view of readAnswers(socket, { ask: 'follow' })) {
      last = view as ClusterView;
      for (const show of followers) show(last);
    }
  };
  return {
    follow(show) {
      followers.add(show);
      if (last) show(last);
      return () => followers.delete(show);
    },
    interfere: async (deed) => void (await askControl(path, { ask: 'interfere', deed })),
    ended: listen().catch(() => {}),
    close: () => socket.destroy(),
  };
}
