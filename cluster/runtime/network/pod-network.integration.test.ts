import { text } from 'node:stream/consumers';
import { afterEach, expect, it } from 'vitest';
import { describeIsolated } from '../testing/isolation-modes.ts';
import { TestMachine } from '../testing/test-machine.ts';
import { PodNetwork } from './pod-network.ts';

let harness: TestMachine;
afterEach(() => harness.close());

/** Runs a script in a Pod, retrying until it succeeds, and returns its stdout. */
async function execUntilSuccess(uid: string, script: string): Promise<string> {
  const at = { node: 'node-1', namespace: 'default', pod: 'web', uid, container: 'app' };
  const streams = { stdin: false, stdout: true, stderr: false, tty: false };
  const command = ['sh', '-c', script];
  const terminal = await harness.machine.openTerminal({ to: 'exec', at, command, ...streams });
  const out = await text(terminal.stdout);
  return (await terminal.exitCode) === 0 ? out : execUntilSuccess(uid, script);
}

/** Uses Node.js because not every host has wget. */
const httpGetCommand = (host: string, port = 80, path = 'x') =>
  `node -e 'require("http").get("http://${host}:${port}/${path}",(r)=>r.pipe(process.stdout)).on("error",()=>process.exit(1))'`;

describeIsolated('Pods with a network of their own', () => {
  it('reach a Service by any of its names, with the daemon choosing the endpoint', async () => {
    const calls: string[] = [];
    const network: PodNetwork = new PodNetwork((from, address, port) => {
      calls.push(`${from} ${address} ${port}`);
      return network.dialPod('127.244.1.1', 80);
    });
    harness = new TestMachine({ network });
    const server = harness.run({ image: 'web:1.27' });
    const client = harness.run({ image: 'pause' });
    network.setServices([
      { name: 'web', namespace: 'default', address: '127.96.0.5', ports: [80] },
      { name: 'web', namespace: 'shop', address: '127.96.0.6', ports: [80] },
    ]);
    await harness.get(server, 80);
    await harness.waitForEvent('started', `${client}-0`);
    const response = 'web-1 (web:1.27) answers GET /x\n';
    expect(await execUntilSuccess(client, httpGetCommand('web'))).toBe(response);
    expect(await execUntilSuccess(client, httpGetCommand('web.default.svc.cluster.local'))).toBe(
      response,
    );
    expect(await execUntilSuccess(client, httpGetCommand('web.shop'))).toBe(response);
    expect(new Set(calls)).toEqual(new Set(['pod-2 127.96.0.5 80', 'pod-2 127.96.0.6 80']));
    // The server has port 80 itself, and still reaches the Service.
    expect(await execUntilSuccess(server, httpGetCommand('web'))).toBe(response);
  });

  it('reach each other by IP address', async () => {
    harness = new TestMachine();
    const ports = [{ containerPort: 8080 }];
    const [one, two] = [1, 2].map(() => harness.run({ image: 'web:3', ports }));
    await Promise.all([harness.get(one!, 8080), harness.get(two!, 8080)]);
    expect(await execUntilSuccess(one!, httpGetCommand('127.244.1.2', 8080))).toMatch(/^web-2 /);
    expect(await execUntilSuccess(two!, httpGetCommand('127.244.1.1', 8080))).toMatch(/^web-1 /);
    expect(await execUntilSuccess(two!, httpGetCommand('127.244.1.2', 8080))).toMatch(/^web-2 /);
  });

  it('appear to a server under their own IP address', async () => {
    harness = new TestMachine();
    const ports = [{ containerPort: 8080 }];
    harness.run({ image: 'agnhost', args: ['netexec', '--http-port=8080'], ports });
    const client = harness.run({ image: 'pause' });
    await harness.waitForEvent('started', `${client}-0`);
    const address = /^127\.244\.1\.2:\d+$/;
    expect(await execUntilSuccess(client, httpGetCommand('127.244.1.1', 8080, 'clientip'))).toMatch(
      address,
    );
  });
});
