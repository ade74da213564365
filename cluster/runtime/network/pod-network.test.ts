import { text } from 'node:stream/consumers';
import { afterEach, expect, it } from 'vitest';
import { withWalls } from '../testing/both-worlds.ts';
import { TestMachine } from '../testing/test-machine.ts';
import { PodNetwork } from './pod-network.ts';

let computer: TestMachine;
afterEach(() => computer.close());

/** What a command in a Pod prints; asks again until it succeeds. */
async function printed(uid: string, script: string): Promise<string> {
  const at = { node: 'node-1', namespace: 'default', pod: 'web', uid, container: 'app' };
  const streams = { stdin: false, stdout: true, stderr: false, tty: false };
  const command = ['sh', '-c', script];
  const terminal = await computer.machine.openTerminal({ to: 'exec', at, command, ...streams });
  const out = await text(terminal.stdout);
  return (await terminal.exitCode) === 0 ? out : printed(uid, script);
}

/** All in a shell: not every computer has wget. */
const ask = (host: string, port = 80, path = 'x') =>
  `node -e 'require("http").get("http://${host}:${port}/${path}",(r)=>r.pipe(process.stdout)).on("error",()=>process.exit(1))'`;

withWalls('Pods with a network of their own', () => {
  it('reach a Service by each of its names, and the endpoint is chosen outside', async () => {
    const calls: string[] = [];
    const network = new PodNetwork((from, address, port) => {
      calls.push(`${from} ${address} ${port}`);
      return network.dialPod('127.244.1.1', 80);
    });
    computer = new TestMachine({ network });
    const server = computer.run({ image: 'web:1.27' });
    const client = computer.run({ image: 'pause' });
    network.setServices([
      { name: 'web', namespace: 'default', address: '127.96.0.5', ports: [80] },
      { name: 'web', namespace: 'shop', address: '127.96.0.6', ports: [80] },
    ]);
    await computer.get(server, 80);
    await computer.hear('started', `${client}-0`);
    const answer = 'web-1 (web:1.27) answers GET /x\n';
    expect(await printed(client, ask('web'))).toBe(answer);
    expect(await printed(client, ask('web.default.svc.cluster.local'))).toBe(answer);
    expect(await printed(client, ask('web.shop'))).toBe(answer);
    expect(new Set(calls)).toEqual(new Set(['pod-2 127.96.0.5 80', 'pod-2 127.96.0.6 80']));
    // The server has port 80 itself, and still reaches the Service.
    expect(await printed(server, ask('web'))).toBe(answer);
  });

  it('reach each other by address', async () => {
    computer = new TestMachine();
    const ports = [{ containerPort: 8080 }];
    const [one, two] = [1, 2].map(() => computer.run({ image: 'web:3', ports }));
    await Promise.all([computer.get(one!, 8080), computer.get(two!, 8080)]);
    expect(await printed(one!, ask('127.244.1.2', 8080))).toMatch(/^web-2 /);
    expect(await printed(two!, ask('127.244.1.1', 8080))).toMatch(/^web-1 /);
    expect(await printed(two!, ask('127.244.1.2', 8080))).toMatch(/^web-2 /);
  });

  it('are known to a server by their own address', async () => {
    computer = new TestMachine();
    const ports = [{ containerPort: 8080 }];
    computer.run({ image: 'agnhost', args: ['netexec', '--http-port=8080'], ports });
    const client = computer.run({ image: 'pause' });
    await computer.hear('started', `${client}-0`);
    const address = /^127\.244\.1\.2:\d+$/;
    expect(await printed(client, ask('127.244.1.1', 8080, 'clientip'))).toMatch(address);
  });
});
