import { once } from 'node:events';
import { Agent, createServer, get, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { exposePod } from '../test/support/expose-pod.ts';
import { LiveWorkspace } from '../test/support/live-workspace.ts';
import { median, timeInterleaved } from './measure.ts';
import { reportWaitingFor } from './report-waiting-for.ts';
import type { Row } from './row.ts';

const burstSize = 200;
const openRequestCount = 1000;

/** Measures connections from this computer to a Service, each of which is checked for its owner. */
export async function* benchConnections(): AsyncGenerator<Row> {
  const workspace = new LiveWorkspace();
  const plain = createServer((_, response) => response.end('echo')).listen(0, '127.0.0.1');
  const agent = new Agent({ keepAlive: true });
  try {
    await once(plain, 'listening');
    reportWaitingFor('a Service to respond');
    await workspace.up();
    const service = `${(await exposePod(workspace)).urls.service}/hostname`;
    while (!(await request(service).catch(() => ''))) await sleep(200);
    const scenarios: Record<string, (url: string) => Promise<unknown>> = {
      'a connection to a Service': (url) => request(url),
      [`${burstSize} connections at once`]: (url) =>
        Promise.all(Array.from({ length: burstSize }, () => request(url))),
      [`${openRequestCount} requests on one connection`]: async (url) => {
        for (let count = 0; count < openRequestCount; count++) await request(url, agent);
      },
    };
    for (const [name, run] of Object.entries(scenarios)) {
      const { ours, theirs } = await timeInterleaved(9, {
        ours: () => run(service),
        theirs: () => run(`http://127.0.0.1:${(plain.address() as AddressInfo).port}`),
      });
      yield {
        name,
        ours: median(ours),
        peer: 'a plain Node server',
        theirs: median(theirs),
        unit: 'ms',
      };
    }
  } finally {
    agent.destroy();
    plain.close();
    await workspace.remove();
  }
}

/** Without an agent, the request opens a connection of its own. */
async function request(url: string, agent: Agent | false = false): Promise<string> {
  const [response] = (await once(get(url, { agent }), 'response')) as [IncomingMessage];
  return text(response);
}
