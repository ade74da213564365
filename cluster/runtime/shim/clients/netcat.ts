import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { finished } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from './client.ts';
import { connectAddress, describeFailure } from './connect-address.ts';
import { findAddress } from './connect-host.ts';
import { withDeadline } from './deadline.ts';
import { BadUsage, Options } from './options.ts';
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

/** Speaks with a port, as `nc` of busybox does. */
export const netcat: Client = {
  usage: 'nc [-uvz] [-w SECONDS] HOST PORT, or nc -l [-k] -p PORT',
  usageCode: 1,
  async run(words) {
    const options = new Options(table, words);
    const [host = '', word = options.get('port') ?? (options.has('listen') ? host : '')] =
      options.operands;
    const port = Number(word);
    if (!port) throw new BadUsage(word ? `bad port '${word}'` : 'missing port');
    if (options.has('listen')) return listen(options, port);
    const address = await findAddress(host).catch(() => {
      throw new Error(`bad address '${host}'`);
    });
    const tellOpen = () =>
      options.has('verbose') && console.error(`${host} (${address}:${port}) open`);
    await (options.has('udp') ? sendDatagram : call)(options, address, port, tellOpen);
    return 0;
  },
};

async function call(options: NetcatOptions, address: string, port: number, tellOpen: () => void) {
  const patienceMs = (options.number('wait') ?? 0) * 1000;
  const socket = await withDeadline(connectAddress(address, port), patienceMs).catch((error) => {
    throw new Error(`can't connect to remote host (${address}): ${describeFailure(error)}`);
  });
  tellOpen();
  if (options.has('zero')) return;
  await Promise.race([speak(socket), once(socket.setTimeout(patienceMs), 'timeout')]);
}

/** Without walls it listens on a socket file, as supplied web servers do, and on no port of this computer. */
async function listen(options: NetcatOptions, port: number): Promise<number> {
  const server = createServer({ allowHalfOpen: true });
  const home = findPodHome();
  if (home) {
    const forget = () => rmSync(`${home}/${port}`, { force: true });
    forget();
    process.once('exit', forget);
    inFolder(home, () => server.listen(`./${port}`));
  } else server.listen(port);
  if (options.has('keep-open')) {
    server.on('connection', (socket) => speak(socket).catch(() => {}));
    await once(server, 'close');
  } else await speak((await once(server, 'connection'))[0]);
  return 0;
}

async function speak(socket: Socket): Promise<void> {
  if (process.stdin.readableEnded) socket.end();
  else process.stdin.pipe(socket);
  socket.pipe(process.stdout, { end: false });
  await once(socket, 'end');
  // The other side has nothing more to say, but it may still wait for the rest of the input.
  if (!process.stdin.isTTY) await finished(socket).catch(() => {});
}

/** Datagrams have no end, so without a limit it listens for ever. */
async function sendDatagram(
  options: NetcatOptions,
  address: string,
  port: number,
  tellOpen: () => void,
): Promise<void> {
  const socket = createSocket('udp4');
  socket.on('message', (answer) => process.stdout.write(answer));
  const said = options.has('zero') ? '' : readFileSync(0);
  await new Promise<void>((resolve, reject) =>
    socket.send(said, port, address, (error) => (error ? reject(error) : resolve())),
  );
  tellOpen();
  if (options.has('zero')) return;
  const seconds = options.number('wait');
  await (seconds ? sleep(seconds * 1000) : once(socket, 'close'));
}
