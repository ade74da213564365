import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { Address, OutcomeCounts } from './protocol.ts';

/** The kernel may only report a rejection once it has retransmitted the SYN, after a second. */
const timeoutMs = 5_000;

/** Starts a server that responds with its own address and doesn't keep the process alive. */
export async function startServer({ ip, port }: Address): Promise<void> {
  const server = createServer((socket) => socket.on('error', () => {}).end(`${ip}:${port}`));
  await once(server.listen(port, ip), 'listening');
  server.unref();
}

/** Opens the connections all at once, and counts where they end up. */
export async function countOutcomes(target: Address, connections: number): Promise<OutcomeCounts> {
  const attempts = Array.from({ length: connections }, () => connectOnce(target));
  const counts: Record<string, number> = {};
  for (const outcome of await Promise.all(attempts)) counts[outcome] = (counts[outcome] ?? 0) + 1;
  return counts;
}

function connectOnce({ ip, port }: Address): Promise<string> {
  const socket = connect({ host: ip, port, timeout: timeoutMs });
  return new Promise<string>((resolve) => {
    socket.on('data', (data) => resolve(String(data)));
    socket.on('error', ({ code = 'error' }: NodeJS.ErrnoException) =>
      resolve(code === 'ECONNREFUSED' ? 'refused' : code),
    );
    // On a busy machine this process may itself be late, so handle pending I/O before giving up.
    socket.on('timeout', () => setTimeout(resolve, 100, 'timeout'));
  }).finally(() => socket.destroy());
}
