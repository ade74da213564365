import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { finished } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from './client.ts';
import { connectAddress, describeErrno } from './connect-address.ts';
import { findAddress } from './connect-host.ts';
import { withDeadline } from './deadline.ts';
import { Options, UsageError } from './options.ts';
import { findPodHome, inFolder } from './pod-files.ts';

const table = {
  listen: 'l',
  'keep-open': 'k',
  port: 'p=',
  udp: 'u',
  verbose: 'v',
  wait: 'w=',
  zero: 'z',
  nodns: 'n',
  shutdown: 'N',
  quit: 'q=',
  ipv4: '4',
};
type NetcatOptions = Options<keyof typeof table>;

/** A simplified `nc` that behaves like the busybox one. */
export const netcat: Client = {
  usage: 'nc [-uvz] [-w SECONDS] HOST PORT, or nc -l [-k] -p PORT',
  usageCode: 1,
  async run(args) {
    const options = new Options(table, args);
    const [host = '', portArg = options.get('port') ?? (options.has('listen') ? host : '')] =
      options.operands;
    const port = Number(portArg);
    if (!port) throw new UsageError(portArg ? `bad port '${portArg}'` : 'missing port');
    if (options.has('listen')) return listen(options, port);
    const address = await findAddress(host).catch(() => {
      throw new Error(`bad address '${host}'`);
    });
    const reportOpen = () =>
      options.has('verbose') && console.error(`${host} (${address}:${port}) open`);
    await (options.has('udp') ? sendDatagram : connectTcp)(options, address, port, reportOpen);
    return 0;
  },
};

async function connectTcp(
  options: NetcatOptions,
  address: string,
  port: number,
  reportOpen: () => void,
) {
  const timeoutMs = (options.number('wait') ?? 0) * 1000;
  const socket = await withDeadline(connectAddress(address, port), timeoutMs).catch((error) => {
    throw new Error(`can't connect to remote host (${address}): ${describeErrno(error)}`);
  });
  reportOpen();
  if (options.has('zero')) return;
  await Promise.race([pipeStdio(socket), once(socket.setTimeout(timeoutMs), 'timeout')]);
}

/**
 * Without isolation, listens on a Unix socket instead of a host port, as the built-in web servers
 * do.
 */
async function listen(options: NetcatOptions, port: number): Promise<number> {
  const server = createServer({ allowHalfOpen: true });
  const home = findPodHome();
  if (home) {
    const removeSocketFile = () => rmSync(`${home}/${port}`, { force: true });
    removeSocketFile();
    process.once('exit', removeSocketFile);
    inFolder(home, () => server.listen(`./${port}`));
  } else server.listen(port);
  if (options.has('keep-open')) {
    server.on('connection', (socket) => pipeStdio(socket).catch(() => {}));
    await once(server, 'close');
  } else await pipeStdio((await once(server, 'connection'))[0]);
  return 0;
}

async function pipeStdio(socket: Socket): Promise<void> {
  if (process.stdin.readableEnded) socket.end();
  else process.stdin.pipe(socket);
  socket.pipe(process.stdout, { end: false });
  await once(socket, 'end');
  // The other side has finished sending, but may still be waiting for the rest of our input.
  if (!process.stdin.isTTY) await finished(socket).catch(() => {});
}

/** UDP has no end of stream, so without `-w` this waits for replies forever. */
async function sendDatagram(
  options: NetcatOptions,
  address: string,
  port: number,
  reportOpen: () => void,
): Promise<void> {
  const socket = createSocket('udp4');
  socket.on('message', (reply) => process.stdout.write(reply));
  const input = options.has('zero') ? '' : readFileSync(0);
  await new Promise<void>((resolve, reject) =>
    socket.send(input, port, address, (error) => (error ? reject(error) : resolve())),
  );
  reportOpen();
  if (options.has('zero')) return;
  const seconds = options.number('wait');
  await (seconds ? sleep(seconds * 1000) : once(socket, 'close'));
}
