import { type IncomingMessage, request } from 'node:http';
import type { HTTPGetAction } from 'course/kit';
import { kubernetesVersion } from '#apimachinery';
import { startTls } from '../network/start-tls.ts';
import { createDialer, type Dialer, type ProbeTarget } from './dialer.ts';

const redirectStatuses = [301, 302, 303, 307, 308];
const maxRequests = 10;
const maxBodyLength = 10_240;

interface ProbeResponse {
  readonly status: number;
  readonly location: string | undefined;
  /** Empty unless the status is from 300 to 399. */
  readonly body: string;
}

/**
 * Runs an HTTP probe, following redirects to the same host. Statuses from 200 to 399 succeed, but
 * one from 300 up returns a warning. The body of a failure isn't reported.
 * Upstream: kubernetes pkg/probe/http/http.go.
 */
export async function probeHttp(
  target: ProbeTarget,
  action: HTTPGetAction,
  timeoutMs: number,
): Promise<string | undefined> {
  const { status, body } = await followRedirects(target, action, AbortSignal.timeout(timeoutMs));
  if (status < 200 || status >= 400)
    throw new Error(`HTTP probe failed with statuscode: ${status}`);
  return status >= 300 ? `Probe terminated redirects, Response body: ${body}` : undefined;
}

/** Sends the request, and resolves to the last response, whatever its status. */
export async function followRedirects(
  target: ProbeTarget,
  { path = '/', scheme = 'HTTP', port, host, httpHeaders = [] }: HTTPGetAction,
  deadline: AbortSignal,
): Promise<ProbeResponse> {
  const headers = {
    ...(host && { host }),
    ...Object.fromEntries(httpHeaders.map(({ name, value }) => [name, value])),
  };
  let dialer = createDialer(target, port, host);
  let url = `${scheme.toLowerCase()}://${dialer.address}${path.startsWith('/') ? '' : '/'}${path}`;
  for (let count = 0; count < maxRequests; count++) {
    const response = await get(url, dialer, headers, deadline);
    const next = findLocalRedirect(url, response);
    if (!next) return response;
    url = next.href;
    dialer = createDialer(
      target,
      Number(next.port || (next.protocol === 'http:' ? 80 : 443)),
      host,
    );
  }
  throw new Error(`Get "${url}": stopped after ${maxRequests} redirects`);
}

function findLocalRedirect(url: string, { status, location }: ProbeResponse): URL | undefined {
  if (!redirectStatuses.includes(status) || !location || !URL.canParse(location, url))
    return undefined;
  const next = new URL(location, url);
  return next.hostname === new URL(url).hostname ? next : undefined;
}

async function get(
  url: string,
  { address, dial }: Dialer,
  headers: Readonly<Record<string, string>>,
  deadline: AbortSignal,
): Promise<ProbeResponse> {
  try {
    const connection = await dial();
    const secure = url.startsWith('https:');
    const socket = secure ? startTls(connection, { rejectUnauthorized: false }) : connection;
    const options = {
      createConnection: () => socket,
      signal: deadline,
      headers: {
        host: address,
        'user-agent': `kube-probe/${kubernetesVersion.major}.${kubernetesVersion.minor}`,
        accept: '*/*',
        connection: 'close',
        ...headers,
      },
    };
    return await new Promise<IncomingMessage>((resolve, reject) =>
      request(url.replace(/^https/, 'http'), options, resolve)
        .on('error', reject)
        .end(),
    )
      .then(readResponse)
      .finally(() => socket.destroy());
  } catch (error) {
    const timeoutMessage =
      'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';
    throw new Error(
      `Get "${url}": ${deadline.aborted ? timeoutMessage : (error as Error).message}`,
    );
  }
}

async function readResponse(response: IncomingMessage): Promise<ProbeResponse> {
  const { statusCode: status = 0, headers } = response;
  let body = '';
  if (status >= 300 && status < 400) {
    for await (const chunk of response.setEncoding('utf8')) {
      body += chunk;
      if (body.length >= maxBodyLength) break;
    }
  }
  return { status, location: headers.location, body: body.slice(0, maxBodyLength) };
}
