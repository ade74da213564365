import { connectOther } from './call-others.ts';

const patienceMs = 3000;

/** Sends one command to a redis server, and gives its answer; null for a key without a value. Rejects if nobody answers, or with its error. */
export async function askRedis(host: string, words: readonly string[]): Promise<string | null> {
  const command = words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join('');
  const socket = await connectOther(host, 6379);
  return new Promise((resolve, reject) => {
    let said = Buffer.alloc(0);
    socket.setTimeout(patienceMs).write(`*${words.length}\r\n${command}`);
    socket.once('timeout', () => socket.destroy(new Error(`${host} isn't responding`)));
    socket.once('error', reject);
    socket.once('end', () => reject(new Error(`${host} closed the connection`)));
    socket.on('data', (chunk) => {
      said = Buffer.concat([said, chunk]);
      const answer = readReply(said);
      if (answer === undefined) return;
      if (answer instanceof Error) reject(answer);
      else resolve(answer);
      socket.destroy();
    });
  });
}

/** Undefined while it is not whole. The first character says what it is. */
function readReply(said: Buffer): string | null | Error | undefined {
  const end = said.indexOf('\r\n');
  if (end < 0) return undefined;
  const [kind, line] = [said.toString('latin1', 0, 1), said.toString('utf8', 1, end)];
  if (kind === '-') return new Error(line);
  if (kind !== '$') return line;
  const [length, start] = [Number(line), end + 2];
  if (length < 0) return null;
  return said.length < start + length + 2
    ? undefined
    : said.toString('utf8', start, start + length);
}
