import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { ClusterClient } from '../cluster/client/cluster-client.ts';
import { HttpsBackend } from '../cluster/client/https-backend.ts';
import { courseRoot } from '../grader/index.ts';
import { LivingWorkspace } from '../test/support/living-workspace.ts';
import { countNoun } from '../text/words.ts';
import { countPerSecond, median, runToEnd, timeInTurn, timeRuns } from './measure.ts';
import type { Row } from './row.ts';
import { nowWaitFor } from './waiting.ts';

const pods = '/api/v1/namespaces/default/pods';
const podCount = 10;
const lists = 1000;

/**
 * The live cluster: how fast it answers, starts a Pod, and starts itself. The goal of a real one is a Pod in five seconds:
 * kubernetes/community, sig-scalability/slos/pod_startup_latency.md.
 */
export async function* clusterRows(): AsyncGenerator<Row> {
  const workspace = new LivingWorkspace();
  try {
    const bare = await timeRuns(10, () => runToEnd(process.execPath, ['-e', '0']));
    nowWaitFor('a cluster that starts and stops');
    const starts = await timeRuns(1, () => workspace.up());
    for (let run = 0; run < 4; run++) {
      await workspace.down();
      starts.push(...(await timeRuns(1, () => workspace.up())));
    }
    yield besideBareNode('cluster up until it answers', starts, bare, 25);
    yield await podRow(workspace);
    yield* listRows(workspace);
  } finally {
    await workspace.remove();
  }
}

/** From the request that creates a Pod to its status `Running`. */
async function podRow(workspace: LivingWorkspace): Promise<Row> {
  const { api } = workspace;
  let made = 0;
  const { ours, bare } = await timeInTurn(podCount - 1, {
    async ours() {
      const name = `p${++made}`;
      nowWaitFor('a Pod to be Running');
      const spec = { containers: [{ name: 'web', image: 'web' }] };
      await api.do('POST', pods, { metadata: { name }, spec });
      while ((await api.do('GET', `${pods}/${name}`)).status.phase !== 'Running')
        await new Promise((resolve) => setTimeout(resolve, 5));
    },
    bare: () => runToEnd(process.execPath, ['-e', '0']),
  });
  return besideBareNode('from a Pod to Running', ours, bare, 10);
}

async function* listRows(workspace: LivingWorkspace): AsyncGenerator<Row> {
  nowWaitFor('lists of Pods');
  const body = JSON.stringify(await workspace.api.do('GET', pods));
  const plain = fork(join(courseRoot, 'bench', 'plain-server.mjs'));
  plain.send({ certificates: workspace.certificates, body });
  const [port] = await once(plain, 'message');
  const peer = new ClusterClient(new HttpsBackend(port, workspace.certificates));
  for (const [clients, target] of [
    [1, 0.15],
    [8, 0.15],
  ] as const) {
    const rate = (api: ClusterClient) => countPerSecond(lists, clients, () => api.do('GET', pods));
    await countPerSecond(lists / 10, clients, () => peer.do('GET', pods));
    const [ours, theirs] = [await rate(workspace.api), await rate(peer)];
    yield {
      name: `lists of ${podCount} Pods, ${countNoun(clients, 'client')}`,
      ours,
      theirs,
      peer: 'a server of the same bytes',
      unit: '/s',
      target: `>= ${target}`,
      met: ours / theirs >= target,
    };
  }
  peer.backend.close();
  plain.disconnect();
}

function besideBareNode(
  name: string,
  ours: readonly number[],
  bare: readonly number[],
  target: number,
): Row {
  const [own, theirs] = [median(ours), median(bare)];
  return {
    name,
    ours: own,
    theirs,
    peer: 'node -e 0',
    unit: 'ms',
    target: `<= ${target}`,
    met: own / theirs <= target,
  };
}
