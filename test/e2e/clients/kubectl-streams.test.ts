import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { formatKubeconfig } from '../../../cluster/servers/certificates/kubeconfig.ts';
import { type HttpsServer, openHttpsServer } from '../../../cluster/servers/http/https-server.ts';
import { ClientProgram } from '../../../cluster/servers/http/testing/client-program.ts';
import { FakeMachine } from '../../../cluster/servers/http/testing/fake-machine.ts';
import { certificates } from '../../../cluster/servers/http/testing/https-client.ts';
import { handleKubectlRequest } from '../../../cluster/servers/http/testing/tiny-apiserver.ts';
import { findClients, newest, oldest } from '../../support/clients/find-clients.ts';
import { readNextChunk } from '../../support/read-next-chunk.ts';

// The newest kubectl streams over WebSockets, and the oldest over SPDY.
describe.each([
  { release: newest, protocol: 'websocket' },
  { release: oldest, protocol: 'SPDY/3.1' },
])('kubectl $release', async ({ release, protocol }) => {
  const kubectlPath = (await findClients(release))?.kubectl;

  let server: HttpsServer;
  let machine: FakeMachine;
  let kubectl: ClientProgram;
  let echo: Server;
  const usedProtocols = new Set<string>();
  beforeAll(async () => {
    machine = new FakeMachine();
    const handle = (request: Parameters<typeof handleKubectlRequest>[0]) => {
      for (const each of request.headers.upgrade ?? []) usedProtocols.add(each);
      return handleKubectlRequest(request);
    };
    server = await openHttpsServer({
      certificates,
      handle,
      dial: () => Promise.reject(new Error('there is no Pod')),
      getMachine: () => machine,
    });
    const user = { name: 'ada', token: 'secret' };
    kubectl = new ClientProgram(
      kubectlPath ?? '',
      formatKubeconfig({ port: server.port, certificates, user }),
    );
    echo = createServer({ allowHalfOpen: true }, (socket) => socket.pipe(socket));
    await once(echo.listen(0, '127.0.0.1'), 'listening');
  });
  afterAll(async () => {
    echo.close();
    await server.close();
    rmSync(kubectl.home, { recursive: true });
    // A fallback to the other protocol would hide a failure in the one under test.
    if (kubectlPath) expect([...usedProtocols]).toEqual([protocol]);
  });

  it.skipIf(!kubectlPath)('watches until the server closes the watch', async () => {
    const { out } = await kubectl.run(['get', 'pods', '-w', '--no-headers', '-o=name']);
    expect(out).toBe('pod/web\npod/web-2\npod/web-3\n');
  });

  it.skipIf(!kubectlPath)('follows a log', async () => {
    const logs = kubectl.start(['logs', '-f', 'web']);
    machine.log.write('one\n');
    expect(await readNextChunk(logs.stdout!)).toBe('one\n');
    machine.log.end();
    expect(await once(logs, 'exit')).toEqual([0, null]);
  });

  it.skipIf(!kubectlPath)('executes a command and exits with its exit code', async () => {
    const script = 'cat; echo oh >&2; exit 7';
    const input = 'x'.repeat(1_000_000);
    const { code, out, err } = await kubectl.run(
      ['exec', '-i', 'web', '--', 'sh', '-c', script],
      input,
    );
    expect([code, out === input]).toEqual([7, true]);
    expect(err).toBe('oh\ncommand terminated with exit code 7\n');
  });

  it.skipIf(!kubectlPath)("attaches to a container's main process", async () => {
    const { code, out } = await kubectl.run(['attach', '-i', 'web'], 'hello');
    expect([code, out]).toEqual([0, 'hello']);
  });

  it.skipIf(!kubectlPath)("prints the server's error message", async () => {
    const { code, err } = await kubectl.run(['exec', 'nobody', '--', 'true']);
    expect([code, err]).toEqual([1, 'Error from server (NotFound): pods "nobody" not found\n']);
  });

  it.skipIf(!kubectlPath)('allocates a TTY with the size of the local terminal', async () => {
    const resizedMarker = join(kubectl.home, 'sized');
    const command = `until [ -e ${resizedMarker} ]; do sleep 0.1; done; tty; exit 5`;
    const exec = `stty cols 99 rows 33; ${kubectlPath} exec -it web -- '${command}'`;
    const terminal = new ClientProgram(
      'script',
      readFileSync(join(kubectl.home, 'kubeconfig'), 'utf8'),
    );
    const running = terminal.run(['-qefc', exec, '/dev/null']);
    await expect.poll(() => machine.sizes).toContain('99x33');
    writeFileSync(resizedMarker, '');
    const { code, out } = await running;
    expect(out).toMatch(/\/dev\/pts\/\d+/);
    expect(code).toBe(5);
    rmSync(terminal.home, { recursive: true });
  });

  it.skipIf(!kubectlPath)('copies a file to a container and back', async () => {
    const [original, remoteDir, copy] = ['here', 'there', 'back'].map((name) =>
      join(kubectl.home, name),
    );
    const content = randomBytes(1_000_000);
    mkdirSync(remoteDir!);
    writeFileSync(original!, content);
    expect(await kubectl.run(['cp', original!, `web:${remoteDir}/file`])).toMatchObject({
      code: 0,
    });
    expect(await kubectl.run(['cp', `web:${remoteDir}/file`, copy!])).toMatchObject({ code: 0 });
    expect(readFileSync(copy!).equals(content)).toBe(true);
  });

  it.skipIf(!kubectlPath)(
    'forwards several concurrent connections with 3 MB in each direction',
    async () => {
      const { port } = echo.address() as AddressInfo;
      const forward = kubectl.start(['port-forward', 'web', `:${port}`, '--address=127.0.0.1']);
      const line = await readNextChunk(forward.stdout!);
      const [, local] = /127\.0\.0\.1:(\d+)/.exec(line) ?? [];
      await Promise.all(
        [1, 2, 3].map(async () => {
          const sent = randomBytes(3_000_000);
          const socket = connect({ port: Number(local), host: '127.0.0.1', allowHalfOpen: true });
          socket.end(sent);
          expect((await buffer(socket)).equals(sent)).toBe(true);
        }),
      );
      forward.kill();
      await once(forward, 'exit');
    },
  );
});
