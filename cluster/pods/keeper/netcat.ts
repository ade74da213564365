import { createSocket } from 'node:dgram';
import { readFileSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';

/** What its flags and words say. */
interface Wish {
  readonly flags: string;
  /** `-w`: so long it waits. */
  readonly patienceMs: number | undefined;
  readonly host: string;
  readonly port: number;
}

/** Speaks with a port, as `nc` of busybox does: `-l`, `-p`, `-u`, `-v`, `-w`, `-z`. For computers that have none. */
export function runNetcat(words: readonly string[]): void {
  const wish = readWish(words);
  if (!wish.port) end(1, 'usage: nc [-uvz] [-w SECONDS] HOST PORT, or nc -l -p PORT');
  else if (wish.flags.includes('l')) listen(wish);
  else if (wish.flags.includes('u')) sendDatagrams(wish);
  else call(wish);
}

function readWish(words: readonly string[]): Wish {
  const values: Record<string, string> = {};
  const rest: string[] = [];
  let flags = '';
  for (let i = 0; i < words.length; i++) {
    const [, letters = '', last = ''] = /^-(\w*?)(\w)$/.exec(words[i]!) ?? [];
    flags += letters + last;
    if (last === 'w' || last === 'p') values[last] = words[++i] ?? '';
    else if (!last) rest.push(words[i]!);
  }
  const [host = '', port = values.p] = rest;
  const patienceMs = values.w ? Number(values.w) * 1000 : undefined;
  return { flags, patienceMs, host, port: Number(port) };
}

function call({ flags, patienceMs, host, port }: Wish): void {
  const socket = connect({ host, port, allowHalfOpen: true });
  if (patienceMs) socket.setTimeout(patienceMs, () => end(socket.connecting ? 1 : 0, ''));
  socket.once('error', () =>
    end(1, `nc: can't connect to remote host (${host}): Connection refused`),
  );
  socket.once('connect', () => {
    if (flags.includes('v')) console.error(`${host} (${socket.remoteAddress}:${port}) open`);
    if (flags.includes('z')) end(0, '');
    else speak(socket);
  });
}

function listen({ port }: Wish): void {
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    server.close();
    speak(socket);
  });
  server.once('error', ({ message }) => end(1, `nc: ${message}`));
  // Without walls, the network is that of the computer.
  server.listen(port, process.env.POD_FILES ? '127.0.0.1' : undefined);
}

function speak(socket: Socket): void {
  process.stdin.pipe(socket);
  socket.pipe(process.stdout);
  socket.once('end', () => end(0, ''));
}

/** Datagrams have no end, so without a limit it listens for ever. */
function sendDatagrams({ flags, patienceMs, host, port }: Wish): void {
  const socket = createSocket('udp4');
  const said = flags.includes('z') ? '' : readFileSync(0);
  socket.on('message', (answer) => process.stdout.write(answer));
  socket.send(said, port, host, (error) => {
    if (error) end(1, `nc: ${error.message}`);
    else if (flags.includes('v')) console.error(`${host} (${host}:${port}) open`);
    if (flags.includes('z')) end(0, '');
  });
  if (patienceMs) setTimeout(end, patienceMs, 0, '');
}

function end(code: number, message: string): void {
  if (message) console.error(message);
  process.exit(code);
}
