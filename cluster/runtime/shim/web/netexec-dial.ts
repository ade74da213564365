import { createSocket } from 'node:dgram';
import { fetchText } from './outgoing-requests.ts';
import type { Page } from './site.ts';

const timeoutMs = 5000;

/**
 * Handles `/dial` of `agnhost netexec`: sends a request to another host `tries` times and reports
 * the responses.
 * Upstream: kubernetes test/images/agnhost/netexec/netexec.go, dialHandler.
 */
export async function handleDial(query: URLSearchParams): Promise<Page> {
  const [host, port, message] = ['host', 'port', 'request'].map((name) => query.get(name) ?? '');
  const protocol = (query.get('protocol') || 'http').toLowerCase();
  if (!message) return { status: 400, body: 'request parameter not specified.\n' };
  if (protocol !== 'http' && protocol !== 'udp')
    return { status: 400, body: `unsupported protocol. ${protocol}\n` };
  const [responses, errors]: [string[], string[]] = [[], []];
  for (let triesLeft = Number(query.get('tries') || 1); triesLeft > 0; triesLeft--) {
    const attempt =
      protocol === 'udp'
        ? sendDatagram(host!, Number(port), message)
        : fetchText(`http://${host}:${port}/${message}`, AbortSignal.timeout(timeoutMs));
    await attempt.then(
      (response) => responses.push(response),
      (error: Error) => errors.push(error.message),
    );
  }
  const result = {
    ...(responses.length > 0 && { responses }),
    ...(errors.length > 0 && { errors }),
  };
  return { body: JSON.stringify(result) };
}

function sendDatagram(host: string, port: number, message: string): Promise<string> {
  const socket = createSocket('udp4');
  return new Promise<string>((resolve, reject) => {
    const timeoutError = new Error('reading from udp connection failed. err: i/o timeout');
    setTimeout(reject, timeoutMs, timeoutError).unref();
    socket.once('message', (response) => resolve(response.toString()));
    socket.once('error', reject);
    socket.send(message, port, host);
  }).finally(() => socket.close());
}
