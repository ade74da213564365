import { createSocket } from 'node:dgram';
import { readPage } from './call-others.ts';
import type { Page } from './site.ts';

const patienceMs = 5000;

/**
 * The page `/dial` of `agnhost netexec`: asks somebody else, so often as wanted, and tells what came.
 * Upstream: kubernetes test/images/agnhost/netexec/netexec.go, dialHandler.
 */
export async function dialOthers(query: URLSearchParams): Promise<Page> {
  const [host, port, words] = ['host', 'port', 'request'].map((name) => query.get(name) ?? '');
  const protocol = (query.get('protocol') || 'http').toLowerCase();
  if (!words) return { status: 400, body: 'request parameter not specified.\n' };
  if (protocol !== 'http' && protocol !== 'udp')
    return { status: 400, body: `unsupported protocol. ${protocol}\n` };
  const [responses, errors]: [string[], string[]] = [[], []];
  for (let left = Number(query.get('tries') || 1); left > 0; left--) {
    const asked =
      protocol === 'udp'
        ? sendDatagram(host!, Number(port), words)
        : readPage(`http://${host}:${port}/${words}`, AbortSignal.timeout(patienceMs));
    await asked.then(
      (answer) => responses.push(answer),
      (error: Error) => errors.push(error.message),
    );
  }
  const told = { ...(responses.length > 0 && { responses }), ...(errors.length > 0 && { errors }) };
  return { body: JSON.stringify(told) };
}

function sendDatagram(host: string, port: number, words: string): Promise<string> {
  const socket = createSocket('udp4');
  return new Promise<string>((resolve, reject) => {
    const late = new Error('reading from udp connection failed. err: i/o timeout');
    setTimeout(reject, patienceMs, late).unref();
    socket.once('message', (answer) => resolve(answer.toString()));
    socket.once('error', reject);
    socket.send(words, port, host);
  }).finally(() => socket.close());
}
