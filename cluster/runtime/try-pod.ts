import type { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import type { MachineEvent } from '#kubernetes-logic';
import { openMachine } from './local-machine.ts';
import type { Machine } from './machine.ts';
import { PodNetwork } from './network/pod-network.ts';

const timeoutMs = 60_000;
const node = 'trial';
const sandbox = 'trial';
const container = { name: 'web', image: 'web' };
const pod = { namespace: 'default', name: 'trial', uid: 'trial' };
const at = { node, namespace: pod.namespace, pod: pod.name, uid: pod.uid, container: 'web' };

/**
 * Smoke-tests the runtime by starting a web server Pod under `folder`, requesting a page and
 * running a command in it. Returns a description of the failure, or undefined on success.
 */
export async function tryPod(folder: string): Promise<string | undefined> {
  const network = new PodNetwork(() => Promise.reject(new Error('there is no Service')));
  const machine = openMachine({ node, folder, network });
  let isDone = false;
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<string>((resolve) => {
    timer = setTimeout(resolve, timeoutMs, `it did not respond within ${timeoutMs / 1000} seconds`);
  });
  try {
    return await Promise.race([runServer(machine, () => isDone), timeout]);
  } finally {
    isDone = true;
    clearTimeout(timer);
    await machine.close();
  }
}

async function runServer(machine: Machine, isDone: () => boolean): Promise<string | undefined> {
  const events = await new Promise<MachineEvent[]>((resolve) => {
    machine.onEvents = () => setImmediate(() => resolve(machine.takeEvents()));
    const start = { id: 'trial', sandbox, pod, container, restartCount: 0, files: [], shared: {} };
    machine.execute([
      { type: 'run-sandbox', sandbox, pod, ip: '127.244.1.1' },
      { type: 'start-container', ...start },
    ]);
  });
  machine.onEvents = () => {};
  const exit = events.find((each) => each.type === 'ended');
  if (exit) return exit.message ?? ((await readLog(machine)) || `exit code ${exit.exitCode}`);
  // On a busy host, the server may be reported as started before it listens.
  while (!isDone()) {
    const connection = await machine.dialPort(pod.uid, 80).catch(() => undefined);
    if (connection) return (await requestPage(connection)) ?? tryExec(machine);
    if (machine.takeEvents().length > 0) break;
    await pause(100);
  }
  return `its web server exited: ${await readLog(machine).catch(() => '')}`;
}

async function requestPage(connection: Duplex): Promise<string | undefined> {
  connection.write('GET / HTTP/1.0\r\n\r\n');
  const [status] = (await text(connection)).split('\r\n');
  return status?.includes(' 200 ') ? undefined : `its web server responded with "${status}"`;
}

/** An exec joins a container's namespaces, which a host may forbid even though it can create them. */
async function tryExec(machine: Machine): Promise<string | undefined> {
  const streams = { stdin: false, stdout: true, stderr: true, tty: false };
  try {
    const exec = await machine.openTerminal({ to: 'exec', at, command: ['true'], ...streams });
    const [exitCode, errors] = await Promise.all([
      exec.exitCode,
      text(exec.stderr),
      text(exec.stdout),
    ]);
    return exitCode === 0 ? undefined : `exec failed: ${errors.trim() || `exit code ${exitCode}`}`;
  } catch (error) {
    return `exec failed: ${(error as Error).message}`;
  }
}

async function readLog(machine: Machine): Promise<string> {
  const logOptions = { follow: false, previous: false, timestamps: false };
  return (await text(await machine.readLog({ to: 'log', at, ...logOptions }))).trim();
}
