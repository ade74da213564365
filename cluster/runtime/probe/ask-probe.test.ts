import type { Probe } from 'course/kit';
import { afterEach, expect, it } from 'vitest';
import { inBothWorlds } from '../testing/both-worlds.ts';
import { TestMachine } from '../testing/test-machine.ts';

let computer: TestMachine;
afterEach(() => computer.close());
let asked = 0;

/** What a probe of the only container finds out: `success`, or what it failed with. */
async function ask(
  uid: string,
  wish: Probe,
  time: Probe = { timeoutSeconds: 60 },
): Promise<string> {
  const probe = { ...wish, ...time };
  await computer.hear('started', `${uid}-0`);
  const question = `question-${++asked}`;
  const ports = [{ name: 'http', containerPort: 8080 }];
  computer.machine.carryOut([
    { do: 'probe', question, container: `${uid}-0`, type: 'readiness', probe, ports },
  ]);
  for (;;) {
    await computer.hear('answered');
    const found = computer.news.find((each) => 'question' in each && each.question === question);
    if (found?.news === 'answered') return found.message || found.result;
    await new Promise((resolve) => setTimeout(resolve, 10));
    computer.news.push(...computer.machine.takeEvents());
  }
}

inBothWorlds((walls) => {
  it('a web server answers probes by page, by port and by command', async () => {
    computer = new TestMachine({ walls });
    const uid = computer.run({ image: 'web', ports: [{ name: 'http', containerPort: 8080 }] });
    await computer.get(uid, 8080);
    expect(await ask(uid, { httpGet: { path: '/healthz', port: 'http' } })).toBe('success');
    expect(await ask(uid, { tcpSocket: { port: 8080 } })).toBe('success');
    expect(await ask(uid, { exec: { command: ['true'] } })).toBe('success');
    expect(await ask(uid, { exec: { command: ['sh', '-c', 'echo cold; exit 1'] } })).toBe('cold\n');
    expect(await ask(uid, { exec: { command: ['sleep', '60'] } }, {})).toBe(
      'command "sleep 60" timed out',
    );
    expect(await ask(uid, { httpGet: { port: 'admin' } })).toBe("couldn't find port: admin");
    expect(await ask(uid, { grpc: { port: 8080 } })).toContain('error: health rpc probe failed');
  });

  it('another Pod can be asked in place of the own one', async () => {
    computer = new TestMachine({ walls });
    const [uid, other] = [
      computer.run({ command: ['sleep', '60'] }),
      computer.run({ image: 'web' }),
    ];
    await computer.get(other, 8080);
    const host = '127.244.1.2';
    expect(await ask(uid, { httpGet: { host, port: 8080, path: '/hook' } })).toBe('success');
    await expect.poll(() => computer.log(other)).toContain('GET /hook 200');
    expect(await ask(uid, { tcpSocket: { host: 'example.com', port: 80 } })).toBe(
      'dial tcp example.com:80: connect: connection refused',
    );
  });

  it('a server tells its health over gRPC', async () => {
    computer = new TestMachine({ walls });
    const args = ['grpc-health-checking', '--service=shop'];
    const uid = computer.run({ image: 'agnhost', args });
    await computer.get(uid, 8080);
    await expect.poll(() => ask(uid, { grpc: { port: 5000, service: 'shop' } })).toBe('success');
    expect(await ask(uid, { grpc: { port: 5000 } })).toContain('unknown service');
    expect(await ask(uid, { grpc: { port: 1 } })).toContain('connection refused');
    await computer.get(uid, 8080, '/make-not-serving');
    expect(await ask(uid, { grpc: { port: 5000, service: 'shop' } })).toBe(
      'service unhealthy (responded with "NOT_SERVING")',
    );
  });

  it('a page that is not there yet, and one that says no', async () => {
    computer = new TestMachine({ walls });
    const uid = computer.run({ image: 'web', ports: [{ containerPort: 8080 }] });
    await computer.get(uid, 8080);
    expect(await ask(uid, { httpGet: { path: '/status/503', port: 8080 } })).toBe(
      'HTTP probe failed with statuscode: 503',
    );
    expect(await ask(uid, { httpGet: { port: 1 } })).toBe(
      'Get "http://127.244.1.1:1/": dial tcp 127.244.1.1:1: connect: connection refused',
    );
    expect(await ask(uid, { tcpSocket: { port: 1 } })).toBe(
      'dial tcp 127.244.1.1:1: connect: connection refused',
    );
  });
});
