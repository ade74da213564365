import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { buffer, text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type HttpsServer, openHttpsServer } from '../https-server.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { certificates } from '../testing/https-client.ts';
import { SpdyClient } from '../testing/spdy-client.ts';
import { handleKubectlRequest } from '../testing/tiny-apiserver.ts';
import { upgradeToSpdy, upgradeToTunnel } from '../testing/upgrade.ts';

let httpsServer: HttpsServer;
let echo: Server;
let silent: Server;
const stuck: Socket[] = [];
beforeAll(async () => {
  const dial = () => Promise.reject(new Error('there is no Pod'));
  const getMachine = () => new FakeMachine();
  httpsServer = await openHttpsServer({
    certificates,
    handle: handleKubectlRequest,
    getMachine,
    dial,
  });
  echo = createServer({ allowHalfOpen: true }, (socket) => socket.pipe(socket));
  silent = createServer((socket) => stuck.push(socket.pause()));
  for (const server of [echo, silent]) await once(server.listen(0, '127.0.0.1'), 'listening');
});
afterAll(async () => {
  for (const socket of stuck) socket.destroy();
  echo.close();
  silent.close();
  await httpsServer.close();
});

const path = '/api/v1/namespaces/default/pods/web/portforward';
const portOf = (server: Server) => String((server.address() as AddressInfo).port);

const transports = {
  'a WebSocket': () => upgradeToTunnel(httpsServer.port, path),
  'an upgraded connection': async () =>
    (await upgradeToSpdy(httpsServer.port, path, ['portforward.k8s.io'])).socket!,
};

describe.each(Object.entries(transports))('port forwarding over %s', (_, openTransport) => {
  const open = async () => {
    const client = new SpdyClient(await openTransport());
    let requests = 0;
    const dial = (port: string) => {
      const headers = { port, requestid: String(requests++) };
      const error = client.open({ ...headers, streamtype: 'error' });
      return { error, data: client.open({ ...headers, streamtype: 'data' }) };
    };
    return { client, dial };
  };

  it('carries several concurrent connections with 3 MB in each direction', async () => {
    const { client, dial } = await open();
    await Promise.all(
      [1, 2, 3].map(async () => {
        const { error, data } = dial(portOf(echo));
        const sent = randomBytes(3_000_000);
        data.end(sent);
        expect((await buffer(data)).equals(sent)).toBe(true);
        expect(await text(error)).toBe('');
      }),
    );
    client.transport.destroy();
  });

  it('reports a closed port without affecting other connections', async () => {
    const { client, dial } = await open();
    const closedPort = dial('1');
    expect(await text(closedPort.error)).toBe(
      'error forwarding port 1 to pod web, uid u1: connect ECONNREFUSED 127.0.0.1:1',
    );
    const { data } = dial(portOf(echo));
    data.end('still here');
    expect(await text(data)).toBe('still here');
    client.transport.destroy();
  });

  it("applies backpressure when the Pod isn't reading", async () => {
    const { client, dial } = await open();
    const { data } = dial(portOf(silent));
    let written = 0;
    const write = () => {
      written += 100_000;
      if (written < 60_000_000) data.write(Buffer.alloc(100_000), write);
    };
    write();
    const [socket] = await once(silent, 'connection');
    await new Promise((resolve) => setTimeout(resolve, 500));
    expect(written).toBeLessThan(40_000_000);
    const closed = once(socket.resume(), 'close');
    client.transport.destroy();
    await closed;
  });

  it('responds to pings', async () => {
    const { client } = await open();
    client.ping(1);
    await expect.poll(() => client.pings).toEqual([1]);
    client.transport.destroy();
  });
});
