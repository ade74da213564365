// This is an integration test because CI runs those as root, which can switch users.
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Event } from 'course/kit';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { getSandboxReport } from '../../grader/sandbox/strength.ts';
import { type ExposedPod, exposePod } from '../../test/support/expose-pod.ts';
import { LiveWorkspace } from '../../test/support/live-workspace.ts';
import { reportSkipped } from '../../test/support/report-skipped.ts';
import { ClusterFolder } from './cluster-folder.ts';

const isLinux = process.platform === 'linux';
const canSwitchUser = isLinux && process.getuid!() === 0;
const isIsolated = getSandboxReport().strength === 'bubblewrap';
if (!canSwitchUser)
  reportSkipped("another user's connections, since only root on Linux can switch users");
if (!isIsolated) reportSkipped("a client's address in a Pod, which needs bubblewrap");

const otherUser = 61_234;
const routes = ['pod', 'service', 'nodePort', 'hostPort', 'ingress', 'tlsIngress'] as const;

let workspace: LiveWorkspace;
let exposed: ExposedPod;

/** Returns the response, or else curl's exit code. */
async function curl(url: string, user?: number): Promise<string> {
  const args = ['-q', '--silent', '--insecure', '--noproxy', '*', '--max-time', '30', url];
  const { stdout, exitCode } = await execa('curl', args, {
    reject: false,
    cwd: '/',
    ...(user && { uid: user, gid: user }),
  });
  return exitCode === 0 ? stdout : `exit ${exitCode}`;
}

/** Pauses the daemon meanwhile, so that it never sees one of these connections open. */
async function sendAndClose(url: string, messages: readonly string[]): Promise<void> {
  const { pid } = workspace.cluster;
  const { hostname, port } = new URL(url);
  const script = `for message; do printf "$message" > /dev/tcp/${hostname}/${port}; done`;
  process.kill(pid, 'SIGSTOP');
  try {
    await execa('bash', ['-c', script, 'bash', ...messages]);
  } finally {
    process.kill(pid, 'SIGCONT');
  }
}

async function listDroppedMessages(): Promise<string[]> {
  const url = '/api/v1/namespaces/default/events?fieldSelector=reason%3DMessageDropped';
  const { items } = await workspace.api.get<{ items: Event[] }>(url);
  return items
    .map(({ type, involvedObject: { kind, name }, count }) => `${type} ${kind}/${name} x${count}`)
    .toSorted();
}

describe.runIf(isLinux)('a Pod that is exposed', () => {
  beforeAll(async () => {
    workspace = new LiveWorkspace();
    await workspace.up();
    exposed = await exposePod(workspace);
    for (const url of Object.values(exposed.urls)) {
      while ((await curl(`${url}/hostname`)) !== 'echo') await sleep(200);
    }
  });
  afterAll(() => workspace.remove());

  it.runIf(isIsolated).each(routes)(
    "sees the cluster's owner at its node's address: %s",
    async (route) => {
      const [address] = (await curl(`${exposed.urls[route]}/clientip`)).split(':');
      expect(address).toBe(exposed.pod.status!.hostIP);
    },
  );

  it.runIf(canSwitchUser).each(routes)(
    'refuses another user, but not its owner: %s',
    async (route) => {
      const url = `${exposed.urls[route]}/hostname`;
      expect(await curl(url, otherUser)).toMatch(/^exit (7|52|55|56)$|^Only the user who started/);
      expect(await curl(url)).toBe('echo');
      expect(readFileSync(new ClusterFolder(workspace.root).log, 'utf8')).toContain(
        `Refused a connection to ${new URL(url).host}, because it's from user ${otherUser}.`,
      );
    },
  );

  it('counts the messages of clients that closed at once, but not port checks', async () => {
    await sendAndClose(exposed.urls.service, ['', ...Array(50).fill('hello')]);
    await expect.poll(listDroppedMessages).toEqual(['Warning Service/echo x50']);
    await sendAndClose(exposed.urls.nodePort, ['hello']);
    await sendAndClose(exposed.urls.pod, ['hello']);
    await expect
      .poll(listDroppedMessages)
      .toEqual(['Warning Pod/echo x1', 'Warning Service/echo x51']);
  });

  it('serves 200 connections at once', async () => {
    const url = `${exposed.urls.service}/hostname`;
    const names = await Promise.all(
      Array.from({ length: 200 }, async () => (await fetch(url)).text()),
    );
    expect(new Set(names)).toEqual(new Set(['echo']));
  });
});
