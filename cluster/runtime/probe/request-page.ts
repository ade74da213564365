import { type ClientRequest, request } from 'node:http';
import type { HTTPGetAction } from 'course/kit';
import { startTls } from '../network/start-tls.ts';
import type { Dialer } from './dialer.ts';

/**
 * Asks for a page. Everything from 200 to 399 is a yes; the body of a no is not shown.
 * Upstream: kubernetes pkg/probe/http/http.go. Redirects are not followed.
 */
export async function requestPage(
  { path = '/', scheme = 'HTTP', host, httpHeaders = [] }: HTTPGetAction,
  { address, dial }: Dialer,
  timeoutMs: number,
): Promise<void> {
  const secure = scheme === 'HTTPS';
  const url = `${scheme.toLowerCase()}://${address}${path.startsWith('/') ? '' : '/'}${path}`;
  const headers = Object.fromEntries(httpHeaders.map(({ name, value }) => [name, value]));
  const end = AbortSignal.timeout(timeoutMs);
  try {
    const plain = await dial();
    const socket = secure ? startTls(plain, { rejectUnauthorized: false }) : plain;
    const asked = request(url.replace(/^https/, 'http'), {
      createConnection: () => socket,
      signal: end,
      headers: {
        host: host ?? address,
        'user-agent': 'kube-probe/1.32',
        accept: '*/*',
        connection: 'close',
        ...headers,
      },
    });
    const status = await statusOf(asked);
    socket.destroy();
    if (status < 200 || status >= 400)
      throw new Refusal(`HTTP probe failed with statuscode: ${status}`);
  } catch (error) {
    if (error instanceof Refusal) throw error;
    const late = 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';
    throw new Error(`Get "${url}": ${end.aborted ? late : (error as Error).message}`);
  }
}

class Refusal extends Error {}

function statusOf(asked: ClientRequest): Promise<number> {
  return new Promise((resolve, reject) => {
    asked.once('response', ({ statusCode }) => resolve(statusCode!));
    asked.on('error', reject);
    asked.end();
  });
}
