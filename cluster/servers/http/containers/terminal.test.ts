import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { type HttpsServer, openHttpsServer } from '../https-server.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { certificates, sendAndRead, sendRequest } from '../testing/https-client.ts';
import { SpdyClient } from '../testing/spdy-client.ts';
import { handleKubectlRequest } from '../testing/tiny-apiserver.ts';
import { upgradeToSpdy, upgradeToWebSocket } from '../testing/upgrade.ts';

let server: HttpsServer;
let machine: FakeMachine;
beforeEach(async () => {
  machine = new FakeMachine();
  const dial = () => Promise.reject(new Error('there is no Pod'));
  const getMachine = () => machine;
  server = await openHttpsServer({
    certificates,
    handle: handleKubectlRequest,
    getMachine,
    dial,
  });
});
afterEach(() => server.close());

const pod = '/api/v1/namespaces/default/pods/web';
const execPath = (script: string, options: string) =>
  `${pod}/exec?command=sh&command=-c&command=${encodeURIComponent(script)}&stdout=true&stderr=true${options}`;
const protocol = 'v5.channel.k8s.io';

/** Opens a WebSocket and collects the data on each channel. */
async function openSocket(path: string, protocols = [protocol]) {
  const ca = certificates.authority;
  const socket = new WebSocket(`wss://127.0.0.1:${server.port}${path}`, protocols, { ca });
  const received: Record<number, string> = {};
  socket.on('message', (data: Buffer) => {
    received[data[0]!] = (received[data[0]!] ?? '') + data.subarray(1);
  });
  const closed = once(socket, 'close').then(([code]) => code);
  await once(socket, 'open');
  const send = (channel: number, content = '') =>
    socket.send(Buffer.concat([Buffer.from([channel]), Buffer.from(content, 'latin1')]));
  return { socket, received, closed, send };
}

describe('a command over a WebSocket', () => {
  it("receives stdin until it's closed, and reports its exit status", async () => {
    const { received, closed, send } = await openSocket(
      execPath('cat; echo oh >&2; exit 7', '&stdin=true'),
    );
    send(0, 'hello ');
    send(0, 'you');
    send(255, '\0');
    expect(await closed).toBe(1000);
    expect(received).toMatchObject({ 1: 'hello you', 2: 'oh\n' });
    expect(machine.killed).toEqual([]);
    expect(JSON.parse(received[3]!)).toEqual({
      apiVersion: 'v1',
      kind: 'Status',
      metadata: {},
      status: 'Failure',
      reason: 'NonZeroExitCode',
      message: 'command terminated with non-zero exit code: exit status 7',
      details: { causes: [{ reason: 'ExitCode', message: '7' }] },
    });
  });

  it("doesn't wait for stdin if none was requested", async () => {
    const { received, closed } = await openSocket(execPath('cat; echo done', ''), [
      'v9.channel.k8s.io',
      'v4.channel.k8s.io',
    ]);
    await closed;
    expect(received[1]).toBe('done\n');
    expect(JSON.parse(received[3]!).status).toBe('Success');
  });

  it('reports only failures, as plain text, with the oldest protocol', async () => {
    const oldest = ['channel.k8s.io'];
    const good = await openSocket(execPath('echo done', ''), oldest);
    await good.closed;
    expect(good.received).toEqual({ 1: 'done\n' });
    const bad = await openSocket(execPath('exit 7', ''), oldest);
    await bad.closed;
    expect(bad.received[3]).toBe('command terminated with non-zero exit code: exit status 7');
  });

  it('receives the window size', async () => {
    const { closed, send } = await openSocket(execPath('exec cat', '&stdin=true&tty=true'));
    send(4, '{"Width":99,"Height":33}\n');
    await expect.poll(() => machine.sizes).toEqual(['99x33']);
    send(0, '\x04');
    await closed;
  });

  it('is killed when the client disconnects', async () => {
    const { socket } = await openSocket(execPath('exec sleep 60', ''));
    socket.terminate();
    await expect.poll(() => machine.killed).toHaveLength(1);
  });

  it('keeps running when an attached client disconnects', async () => {
    const open = vi.spyOn(machine, 'openTerminal');
    const { socket } = await openSocket(`${pod}/attach?stdout=true&command=sleep&command=60`);
    await expect.poll(() => open.mock.results).toHaveLength(1);
    const command = await open.mock.results[0]!.value;
    socket.terminate();
    await once(command.stdout, 'close');
    expect(machine.killed).toEqual([]);
    command.kill();
  });

  it("reports an error if the program doesn't exist", async () => {
    const { received, closed } = await openSocket(`${pod}/exec?command=nonsense&stdout=true`);
    await closed;
    expect(JSON.parse(received[3]!)).toMatchObject({
      reason: 'InternalError',
      message:
        'Internal error occurred: error executing command in container: spawn nonsense ENOENT',
    });
  });
});

describe('a command over SPDY', () => {
  it('uses one stream per channel', async () => {
    const path = execPath('cat; echo oh >&2; exit 7', '&stdin=true');
    const { response, socket } = await upgradeToSpdy(server.port, path, [
      protocol,
      'v4.channel.k8s.io',
    ]);
    expect(response.headers['x-stream-protocol-version']).toBe('v4.channel.k8s.io');
    const client = new SpdyClient(socket!);
    const error = client.open({ streamtype: 'error' });
    const stdin = client.open({ streamtype: 'stdin' });
    const stdout = client.open({ streamtype: 'stdout' });
    const stderr = client.open({ streamtype: 'stderr' });
    stdin.end('x'.repeat(3_000_000));
    const [out, err, status] = await Promise.all([text(stdout), text(stderr), text(error)]);
    expect([out.length, err]).toEqual([3_000_000, 'oh\n']);
    expect(JSON.parse(status).details.causes[0].message).toBe('7');
    socket?.destroy();
  });
});

describe('returns an explanatory error', () => {
  it("when there's no common protocol", async () => {
    const { response } = await upgradeToSpdy(server.port, execPath('true', ''), ['channel.k8s.io']);
    expect(response.statusCode).toBe(400);
    expect(JSON.parse(await text(response)).message).toContain(
      'client supports [channel.k8s.io], server accepts [v4.channel.k8s.io]',
    );
  });

  it("when the request doesn't ask for an upgrade", async () => {
    const { status, body } = await sendAndRead(server.port, execPath('true', ''));
    expect([status, JSON.parse(body).message]).toEqual([400, 'Upgrade request required']);
  });

  it('when the apiserver rejects the request', async () => {
    const { response } = await upgradeToSpdy(server.port, '/nowhere', ['v4.channel.k8s.io']);
    expect(response.statusCode).toBe(404);
    expect(JSON.parse(await text(response)).reason).toBe('NotFound');
  });

  it('when the node is unreachable', async () => {
    const serverWithoutNodes = await openHttpsServer({
      certificates,
      handle: handleKubectlRequest,
      dial: () => Promise.reject(new Error('there is no Pod')),
      getMachine: () => undefined,
    });
    const { status, body } = await sendAndRead(serverWithoutNodes.port, `${pod}/log`);
    expect([status, JSON.parse(body).message]).toEqual([
      500,
      'error dialing backend: dial tcp node-1:10250: connect: no route to host',
    ]);
    await serverWithoutNodes.close();
  });
});

describe('unexpected input', () => {
  it.each(['GET', 'POST'])('after a %s upgrade closes only that connection', async (method) => {
    const path = execPath('exec cat', '&stdin=true');
    const { socket } =
      method === 'POST'
        ? await upgradeToSpdy(server.port, path, ['v4.channel.k8s.io'])
        : await upgradeToWebSocket(server.port, path, protocol);
    socket!.on('error', () => {}).resume();
    socket!.write(Buffer.alloc(1000, 0xff));
    await once(socket!, 'close');
    expect((await sendAndRead(server.port, pod)).status).toBe(200);
  });

  it('on a closed channel is ignored', async () => {
    const { received, closed, send } = await openSocket(execPath('cat; sleep 0.2', '&stdin=true'));
    for (const [channel, text] of [
      [0, 'a'],
      [255, '\0'],
      [0, 'b'],
      [9, 'c'],
      [255, '\x09'],
    ] as const)
      send(channel, text);
    expect(await closed).toBe(1000);
    expect(received[1]).toBe('a');
  });

  it("for a command that isn't reading doesn't block the client", async () => {
    const { closed, send } = await openSocket(execPath('exec <&-; sleep 0.2', '&stdin=true'));
    for (let i = 0; i < 50; i++) send(0, 'x'.repeat(100_000));
    expect(await closed).toBe(1000);
  });
});

describe('a log', () => {
  it('is streamed line by line until the client disconnects', async () => {
    const response = await sendRequest(server.port, `${pod}/log?follow=true`);
    expect(machine.logRequests).toMatchObject([{ to: 'log', follow: true }]);
    for (const line of ['one\n', 'two\n']) {
      machine.log.write(line);
      expect(String((await once(response, 'data'))[0])).toBe(line);
    }
    response.destroy();
    await once(machine.log, 'close');
  });

  it('ends the response when it ends', async () => {
    machine.log.end('all\n');
    expect((await sendAndRead(server.port, `${pod}/log`)).body).toBe('all\n');
  });
});
