import { request } from 'node:https';
import type { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import type {
  ExternalCall,
  ExternalResponse,
} from '../kubernetes/apiserver/admission/external-calls.ts';
import { startTls } from '../runtime/network/start-tls.ts';

/** Connects with a Service of the cluster. */
type DialService = (address: string, port: number) => Promise<Duplex>;

/** Sends a webhook its question over HTTPS. Never rejects. */
export async function callOutside(
  call: ExternalCall,
  dialService: DialService,
): Promise<ExternalResponse> {
  const { key, uid, url, timeoutMs } = call;
  const whole = `${url}?timeout=${timeoutMs / 1000}s`;
  const signal = AbortSignal.timeout(timeoutMs);
  const startedAt = performance.now();
  const head = () => ({ key, uid, seconds: (performance.now() - startedAt) / 1000 });
  try {
    const body = await post(call, whole, signal, dialService);
    return { ...head(), body };
  } catch (error) {
    const why = signal.aborted ? 'context deadline exceeded' : tellReason(error as Error);
    return { ...head(), failed: `failed to call webhook: Post ${JSON.stringify(whole)}: ${why}` };
  }
}

async function post(
  { service, authority, body }: ExternalCall,
  url: string,
  signal: AbortSignal,
  dialService: DialService,
): Promise<string> {
  const { hostname } = new URL(url);
  const trust = authority ? { ca: authority } : {};
  const socket = service && (await dialService(service.address, service.port));
  const asked = request(url, {
    ...trust,
    method: 'POST',
    headers: { 'content-type': 'application/json', 'content-length': Buffer.byteLength(body) },
    signal,
    // An agent, even `false`, would look for the address itself.
    ...(socket
      ? { createConnection: () => startTls(socket, { ...trust, servername: hostname }) }
      : { agent: false }),
  });
  const answered = new Promise<string>((resolve, reject) => {
    asked.once('error', reject);
    asked.once('response', (response) => {
      const { statusCode = 0 } = response;
      text(response).then((answer) => {
        if (statusCode >= 200 && statusCode < 300) resolve(answer);
        else reject(new Error(`the server responded with status ${statusCode}`));
      }, reject);
    });
  });
  asked.end(body);
  return answered;
}

function tellReason({ message, code }: Error & { code?: string }): string {
  return code === 'ECONNREFUSED' ? 'connect: connection refused' : message;
}
