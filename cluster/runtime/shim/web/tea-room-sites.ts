// The server and the guests of the `tea-room` goal.

import { setTimeout as sleep } from 'node:timers/promises';
import { containerEnv } from '../container-env.ts';
import { connectToPeer } from './outgoing-requests.ts';
import { getImageTag, type Site } from './site.ts';

const warmUpSeconds = 4;
const brewMs = 3000;
/** This keeps 15 pots brewing, so a server that exits too early is all but sure to spill one. */
const orderIntervalMs = 200;
const notTaken = 'reached no server';

/** What the guests have seen so far. */
export interface Tally {
  served: number;
  /** Counts by description, such as `/cup: HTTP 503`. */
  readonly lost: Record<string, number>;
}

/** Serves `/cup`, `/pot` and `/healthz` once it has warmed up. The tag `friday` can't brew a pot. */
export const teaSite: Site = async ({ url }, { image }) => {
  if (process.uptime() < warmUpSeconds) return { status: 503, body: 'The water is still cold.\n' };
  if (url === '/healthz') return { body: 'ok\n' };
  if (url === '/cup') return { body: 'A cup of tea.\n' };
  if (url !== '/pot') return { status: 404, body: '404 page not found\n' };
  if (getImageTag(image) === 'friday') return { status: 500, body: 'The pot has a crack.\n' };
  return sleep(brewMs, { body: 'A pot of tea.\n' });
};

/** Keeps ordering from the Service `tea`. Serves its `Tally`, and logs it every second. */
export function createGuestsSite(): Site {
  const tally: Tally = { served: 0, lost: {} };
  const order = async (path: string): Promise<void> => {
    const outcome = await placeOrder(path);
    const failure = `${path}: ${outcome}`;
    if (outcome === 'HTTP 200') tally.served++;
    // A new Pod's own network may need a moment, which isn't the server's fault.
    else if (tally.served > 0) tally.lost[failure] = (tally.lost[failure] ?? 0) + 1;
  };
  setInterval(() => ['/cup', '/pot'].forEach(order), orderIntervalMs);
  setInterval(() => console.log(JSON.stringify(tally)), 1000);
  return () => ({ type: 'application/json', body: JSON.stringify(tally) });
}

/**
 * Describes how an order ended. A Service may accept a connection even if it has no ready Pod, so
 * only the server's `100 Continue` proves that it took the order.
 */
async function placeOrder(path: string): Promise<string> {
  const { sendRequest } = await import('../clients/http-request.ts');
  const host = containerEnv.TEA_SERVICE_HOST ?? 'tea';
  const socket = await connectToPeer(host, 80).catch(() => undefined);
  if (!socket) return notTaken;
  const bytesBefore = socket.bytesRead;
  const url = new URL(path, 'http://tea');
  const headers = Object.entries({ Host: url.host, Expect: '100-continue' });
  return sendRequest(socket, { method: 'GET', url, headers })
    .then(({ statusCode }) => `HTTP ${statusCode}`)
    .catch(() => (socket.bytesRead > bytesBefore ? 'dropped by the server' : notTaken))
    .finally(() => socket.destroy());
}
