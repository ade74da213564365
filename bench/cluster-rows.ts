import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { ClusterClient } from '../cluster/client/cluster-client.ts';
import { HttpsBackend } from '../cluster/client/https-backend.ts';
import { courseRoot } from '../grader/index.ts';
import { LiveWorkspace } from '../test/support/live-workspace.ts';
import { pluralize } from '../text/words.ts';
import { measureThroughput, median, runSync, timeInterleaved, timeRuns } from './measure.ts';
import { reportWaitingFor } from './report-waiting-for.ts';
import type { Row } from './row.ts';

const podsPath = '/api/v1/namespaces/default/pods';
const podCount = 10;
const listRequests = 1000;

/**
 * Measures the live cluster's startup time, Pod startup latency and list throughput. A real
 * cluster's SLO is five seconds per Pod.
 * Upstream: kubernetes/community, sig-scalability/slos/pod_startup_latency.md.
 */
export async function* benchCluster(): AsyncGenerator<Row> {
  const workspace = new LiveWorkspace();
  try {
    const bareNodeTimes = await timeRuns(10, () => runSync(process.execPath, ['-e', '0']));
    reportWaitingFor('a cluster to start and stop');
    const starts = await timeRuns(1, () => workspace.up());
    for (let run = 0; run < 4; run++) {
      await workspace.down();
      starts.push(...(await timeRuns(1, () => workspace.up())));
    }
    yield compareWithBareNode('cluster up until it responds', starts, bareNodeTimes, 25);
    yield await benchPodStartup(workspace);
    yield* benchPodLists(workspace);
  } finally {
    await workspace.remove();
  }
}

/** Measures the time from a Pod's create request until its phase is `Running`. */
async function benchPodStartup(workspace: LiveWorkspace): Promise<Row> {
  const { api } = workspace;
  let created = 0;
  const { ours, bare } = await timeInterleaved(podCount - 1, {
    async ours() {
      const name = `p${++created}`;
      reportWaitingFor('a Pod to be Running');
      const spec = { containers: [{ name: 'web', image: 'web' }] };
      await api.request('POST', podsPath, { metadata: { name }, spec });
      while ((await api.request('GET', `${podsPath}/${name}`)).status.phase !== 'Running')
        await new Promise((resolve) => setTimeout(resolve, 5));
    },
    bare: () => runSync(process.execPath, ['-e', '0']),
  });
  return compareWithBareNode('Pod creation to Running', ours, bare, 10);
}

async function* benchPodLists(workspace: LiveWorkspace): AsyncGenerator<Row> {
  reportWaitingFor('lists of Pods');
  const body = JSON.stringify(await workspace.api.request('GET', podsPath));
  const plainServer = fork(join(courseRoot, 'bench', 'plain-server.mjs'));
  plainServer.send({ certificates: workspace.certificates, body });
  const [port] = await once(plainServer, 'message');
  const peer = new ClusterClient(new HttpsBackend(port, workspace.certificates));
  for (const [clients, target] of [
    [1, 0.15],
    [8, 0.15],
  ] as const) {
    const rate = (api: ClusterClient) =>
      measureThroughput(listRequests, clients, () => api.request('GET', podsPath));
    await measureThroughput(listRequests / 10, clients, () => peer.request('GET', podsPath));
    const ours = await rate(workspace.api);
    const theirs = await rate(peer);
    yield {
      name: `lists of ${podCount} Pods, ${pluralize(clients, 'client')}`,
      ours,
      theirs,
      peer: 'static server, same bytes',
      unit: '/s',
      target: `>= ${target}`,
      met: ours / theirs >= target,
    };
  }
  peer.backend.close();
  plainServer.disconnect();
}

function compareWithBareNode(
  name: string,
  ours: readonly number[],
  bare: readonly number[],
  target: number,
): Row {
  const ourMedian = median(ours);
  const theirs = median(bare);
  return {
    name,
    ours: ourMedian,
    theirs,
    peer: 'node -e 0',
    unit: 'ms',
    target: `<= ${target}`,
    met: ourMedian / theirs <= target,
  };
}
