import type { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import type { MachineEvent } from '#small-cluster';
import { openMachine } from './local-machine.ts';
import type { Machine } from './machine.ts';
import { PodNetwork } from './network/pod-network.ts';

const patienceMs = 60_000;
const [node, sandbox, container] = ['trial', 'trial', { name: 'web', image: 'web' }];
const pod = { namespace: 'default', name: 'trial', uid: 'trial' };

/** Starts a Pod with a web server below this folder, and asks it for a page. Gives what went wrong; undefined if it answered. */
export async function tryPod(folder: string): Promise<string | undefined> {
  const network = new PodNetwork(() => Promise.reject(new Error('there is no Service')));
  const machine = openMachine({ node, folder, network });
  let isOver = false;
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<string>((resolve) => {
    timer = setTimeout(
      resolve,
      patienceMs,
      `it did not respond within ${patienceMs / 1000} seconds`,
    );
  });
  try {
    return await Promise.race([runServer(machine, () => isOver), late]);
  } finally {
    isOver = true;
    clearTimeout(timer);
    await machine.close();
  }
}

async function runServer(machine: Machine, isOver: () => boolean): Promise<string | undefined> {
  const news = await new Promise<MachineEvent[]>((resolve) => {
    machine.onNews = () => setImmediate(() => resolve(machine.takeEvents()));
    const start = { id: 'trial', sandbox, pod, container, restartCount: 0, files: [], shared: {} };
    machine.carryOut([
      { do: 'run-sandbox', sandbox, pod, ip: '127.244.1.1' },
      { do: 'start-container', ...start },
    ]);
  });
  machine.onNews = () => {};
  const end = news.find((each) => each.news === 'ended');
  if (end) return end.message ?? ((await readLog(machine)) || `exit code ${end.exitCode}`);
  // On a busy computer, a server can count as started before it listens.
  while (!isOver()) {
    const connection = await machine.dialPort(pod.uid, 80).catch(() => undefined);
    if (connection) return askPage(connection);
    if (machine.takeEvents().length > 0) break;
    await pause(100);
  }
  return `its web server exited: ${await readLog(machine).catch(() => '')}`;
}

async function askPage(connection: Duplex): Promise<string | undefined> {
  connection.write('GET / HTTP/1.0\r\n\r\n');
  const [status] = (await text(connection)).split('\r\n');
  return status?.includes(' 200 ') ? undefined : `its web server responded with "${status}"`;
}

async function readLog(machine: Machine): Promise<string> {
  const at = { node, namespace: pod.namespace, pod: pod.name, uid: pod.uid, container: 'web' };
  const wish = { follow: false, previous: false, timestamps: false };
  return (await text(await machine.readLog({ to: 'log', at, ...wish }))).trim();
}
