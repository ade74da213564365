import { connectToPeer } from './outgoing-requests.ts';

const timeoutMs = 3000;

/**
 * Sends one command to a Redis server and returns the reply, or null for a missing key. Rejects on
 * an error reply or if the server doesn't respond.
 */
export async function sendRedisCommand(
  host: string,
  args: readonly string[],
): Promise<string | null> {
  const command = args.map((arg) => `$${Buffer.byteLength(arg)}\r\n${arg}\r\n`).join('');
  const socket = await connectToPeer(host, 6379);
  return new Promise((resolve, reject) => {
    let received = Buffer.alloc(0);
    socket.setTimeout(timeoutMs).write(`*${args.length}\r\n${command}`);
    socket.once('timeout', () => socket.destroy(new Error(`${host} isn't responding`)));
    socket.once('error', reject);
    socket.once('end', () => reject(new Error(`${host} closed the connection`)));
    socket.on('data', (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      const reply = parseReply(received);
      if (reply === undefined) return;
      if (reply instanceof Error) reject(reply);
      else resolve(reply);
      socket.destroy();
    });
  });
}

/**
 * Parses a reply, whose first character gives its type. Returns undefined while it's incomplete.
 */
function parseReply(received: Buffer): string | null | Error | undefined {
  const end = received.indexOf('\r\n');
  if (end < 0) return undefined;
  const kind = received.toString('latin1', 0, 1);
  const line = received.toString('utf8', 1, end);
  if (kind === '-') return new Error(line);
  if (kind !== '$') return line;
  const length = Number(line);
  const start = end + 2;
  if (length < 0) return null;
  return received.length < start + length + 2
    ? undefined
    : received.toString('utf8', start, start + length);
}
