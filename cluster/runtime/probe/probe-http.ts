import { type ClientRequest, request } from 'node:http';
import type { HTTPGetAction } from 'course/kit';
import { kubernetesVersion } from '#apimachinery';
import { startTls } from '../network/start-tls.ts';
import type { Dialer } from './dialer.ts';

/**
 * Runs an HTTP probe. Statuses from 200 to 399 succeed. Redirects aren't followed, and the body of
 * a failure isn't reported.
 * Upstream: kubernetes pkg/probe/http/http.go.
 */
export async function probeHttp(
  { path = '/', scheme = 'HTTP', host, httpHeaders = [] }: HTTPGetAction,
  { address, dial }: Dialer,
  timeoutMs: number,
): Promise<void> {
  const secure = scheme === 'HTTPS';
  const url = `${scheme.toLowerCase()}://${address}${path.startsWith('/') ? '' : '/'}${path}`;
  const headers = Object.fromEntries(httpHeaders.map(({ name, value }) => [name, value]));
  const deadline = AbortSignal.timeout(timeoutMs);
  try {
    const connection = await dial();
    const socket = secure ? startTls(connection, { rejectUnauthorized: false }) : connection;
    const httpRequest = request(url.replace(/^https/, 'http'), {
      createConnection: () => socket,
      signal: deadline,
      headers: {
        host: host ?? address,
        'user-agent': `kube-probe/${kubernetesVersion.major}.${kubernetesVersion.minor}`,
        accept: '*/*',
        connection: 'close',
        ...headers,
      },
    });
    const status = await sendForStatus(httpRequest);
    socket.destroy();
    if (status < 200 || status >= 400)
      throw new BadStatusError(`HTTP probe failed with statuscode: ${status}`);
  } catch (error) {
    if (error instanceof BadStatusError) throw error;
    const timeoutMessage =
      'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';
    throw new Error(
      `Get "${url}": ${deadline.aborted ? timeoutMessage : (error as Error).message}`,
    );
  }
}

class BadStatusError extends Error {}

function sendForStatus(httpRequest: ClientRequest): Promise<number> {
  return new Promise((resolve, reject) => {
    httpRequest.once('response', ({ statusCode }) => resolve(statusCode!));
    httpRequest.on('error', reject);
    httpRequest.end();
  });
}
