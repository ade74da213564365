import type { Probe } from 'course/kit';
import { afterEach, expect, it } from 'vitest';
import { describeBothModes } from '../testing/isolation-modes.ts';
import { TestMachine } from '../testing/test-machine.ts';

let harness: TestMachine;
afterEach(() => harness.close());
let probeCount = 0;

/** Probes the Pod's only container, and returns `success` or the failure message. */
async function probeContainer(
  uid: string,
  action: Probe,
  timing: Probe = { timeoutSeconds: 60 },
): Promise<string> {
  const probe = { ...action, ...timing };
  await harness.waitForEvent('started', `${uid}-0`);
  const probeId = `probe-${++probeCount}`;
  const ports = [{ name: 'http', containerPort: 8080 }];
  harness.machine.execute([
    { type: 'probe', probeId, container: `${uid}-0`, probeType: 'readiness', probe, ports },
  ]);
  for (;;) {
    await harness.waitForEvent('probe-result');
    const event = harness.events.find((each) => 'probeId' in each && each.probeId === probeId);
    if (event?.type === 'probe-result') return event.message || event.result;
    await new Promise((resolve) => setTimeout(resolve, 10));
    harness.events.push(...harness.machine.takeEvents());
  }
}

describeBothModes((isolated) => {
  it('runs HTTP, TCP, exec and gRPC probes against a web server', async () => {
    harness = new TestMachine({ isolated });
    const uid = harness.run({ image: 'web', ports: [{ name: 'http', containerPort: 8080 }] });
    await harness.get(uid, 8080);
    expect(await probeContainer(uid, { httpGet: { path: '/healthz', port: 'http' } })).toBe(
      'success',
    );
    expect(await probeContainer(uid, { tcpSocket: { port: 8080 } })).toBe('success');
    expect(await probeContainer(uid, { exec: { command: ['true'] } })).toBe('success');
    expect(
      await probeContainer(uid, { exec: { command: ['sh', '-c', 'echo cold; exit 1'] } }),
    ).toBe('cold\n');
    expect(await probeContainer(uid, { exec: { command: ['sleep', '60'] } }, {})).toBe(
      'command "sleep 60" timed out',
    );
    expect(await probeContainer(uid, { httpGet: { port: 'admin' } })).toBe(
      "couldn't find port: admin",
    );
    expect(await probeContainer(uid, { grpc: { port: 8080 } })).toContain(
      'error: health rpc probe failed',
    );
  });

  it('probes another Pod when `host` is set', async () => {
    harness = new TestMachine({ isolated });
    const uid = harness.run({ command: ['sleep', '60'] });
    const other = harness.run({ image: 'web' });
    await harness.get(other, 8080);
    const host = '127.244.1.2';
    expect(await probeContainer(uid, { httpGet: { host, port: 8080, path: '/hook' } })).toBe(
      'success',
    );
    await expect.poll(() => harness.log(other)).toContain('GET /hook 200');
    expect(await probeContainer(uid, { tcpSocket: { host: 'example.com', port: 80 } })).toBe(
      'dial tcp example.com:80: connect: connection refused',
    );
  });

  it("reports a server's health over gRPC", async () => {
    harness = new TestMachine({ isolated });
    const args = ['grpc-health-checking', '--service=shop'];
    const uid = harness.run({ image: 'agnhost', args });
    await harness.get(uid, 8080);
    await expect
      .poll(() => probeContainer(uid, { grpc: { port: 5000, service: 'shop' } }))
      .toBe('success');
    expect(await probeContainer(uid, { grpc: { port: 5000 } })).toContain('unknown service');
    expect(await probeContainer(uid, { grpc: { port: 1 } })).toContain('connection refused');
    await harness.get(uid, 8080, '/make-not-serving');
    expect(await probeContainer(uid, { grpc: { port: 5000, service: 'shop' } })).toBe(
      'service unhealthy (responded with "NOT_SERVING")',
    );
  });

  it('fails on an error status or a closed port', async () => {
    harness = new TestMachine({ isolated });
    const uid = harness.run({ image: 'web', ports: [{ containerPort: 8080 }] });
    await harness.get(uid, 8080);
    expect(await probeContainer(uid, { httpGet: { path: '/status/503', port: 8080 } })).toBe(
      'HTTP probe failed with statuscode: 503',
    );
    expect(await probeContainer(uid, { httpGet: { port: 1 } })).toBe(
      'Get "http://127.244.1.1:1/": dial tcp 127.244.1.1:1: connect: connection refused',
    );
    expect(await probeContainer(uid, { tcpSocket: { port: 1 } })).toBe(
      'dial tcp 127.244.1.1:1: connect: connection refused',
    );
  });
});
