import { readFileSync } from 'node:fs';
import { isIPv4 } from 'node:net';
import { text } from 'node:stream/consumers';
import { connectAddress, isInCluster } from '../clients/connect-address.ts';
import { type Header, sendRequest, upgradeIfHttps } from '../clients/http-request.ts';
import { containerEnv } from '../container-env.ts';

interface CallOptions {
  readonly body?: object;
  readonly timeoutMs?: number;
}

/**
 * Calls the apiserver of the Pod's own cluster as its ServiceAccount. `{namespace}` in the path
 * stands for the Pod's namespace. Rejects on a timeout, or with the status code and the server's
 * message.
 */
export async function callApi<T>(
  method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE',
  path: string,
  { body, timeoutMs }: CallOptions = {},
): Promise<T> {
  const url = new URL(
    path.replace('{namespace}', readAccountFile('namespace')),
    'https://kubernetes.default.svc',
  );
  const payload = Buffer.from(body ? JSON.stringify(body) : '');
  const headers: Header[] = [
    ['Host', url.host],
    ['Authorization', `Bearer ${readAccountFile('token')}`],
    ['Content-Type', method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'],
    ['Content-Length', String(payload.length)],
  ];
  const socket = await connectAddress(findApiserver(), 443);
  const exchange = async () => {
    const secured = await upgradeIfHttps(socket, url, { ca: readAccountFile('ca.crt') });
    const response = await sendRequest(secured, { method, url, headers, body: payload });
    return parseResponse(response.statusCode ?? 0, await text(response));
  };
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    if (timeoutMs)
      timer = setTimeout(reject, timeoutMs, new Error(`no response in ${timeoutMs / 1000}s`));
  });
  return Promise.race([exchange(), timeout]).finally(() => {
    clearTimeout(timer);
    socket.destroy();
  });
}

/** A Pod's spec can override the variable, and these programs must never load another server. */
function findApiserver(): string {
  const { KUBERNETES_SERVICE_HOST: address = '' } = containerEnv;
  if (isIPv4(address) && isInCluster(address)) return address;
  throw new Error(`KUBERNETES_SERVICE_HOST is "${address}", which isn't in this cluster`);
}

function parseResponse(status: number, body: string) {
  const value = body.startsWith('{') ? JSON.parse(body) : { message: body.trim() };
  if (status >= 400) throw new Error(`${status} ${value.message}`);
  return value;
}

/** Reads a file from the Pod's ServiceAccount volume, such as `token`. */
export function readAccountFile(name: string): string {
  const { POD_FILES = '' } = containerEnv;
  return readFileSync(`${POD_FILES}/var/run/secrets/kubernetes.io/serviceaccount/${name}`, 'utf8');
}
