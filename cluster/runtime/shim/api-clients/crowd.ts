import { text } from 'node:stream/consumers';
import { connectAddress, isInCluster } from '../clients/connect-address.ts';
import { findAddress } from '../clients/connect-host.ts';
import { withDeadline } from '../clients/deadline.ts';
import { sendRequest } from '../clients/http-request.ts';
import type { ProgramIo } from './program-io.ts';

export const customersPerSecond = 11;
export const customersPerLine = 20;
const url = new URL('http://cashiers/order');
const timeoutMs = 5000;

/**
 * Sends orders to the Service `cashiers` at a fixed rate, and logs how many were served. The
 * `food-court` goal reads its log.
 */
export async function runCrowd(io: ProgramIo): Promise<never> {
  for (;;) {
    try {
      await sendGroup(io, await findAddress(url.hostname));
    } catch (error) {
      logGroup(io, Array(customersPerLine).fill((error as Error).message));
      await io.sleep((1000 * customersPerLine) / customersPerSecond);
    }
  }
}

/** Doesn't wait for the responses, so that a slow cashier can't slow down the crowd. */
async function sendGroup(io: ProgramIo, address: string): Promise<void> {
  if (!isInCluster(address)) throw new Error(`${address} isn't in this cluster`);
  const startedAt = io.now();
  const orders: Promise<string | undefined>[] = [];
  while (orders.length < customersPerLine) {
    orders.push(placeOrder(address).catch(({ message }: Error) => message));
    await io.sleep(Math.max(0, startedAt + (1000 * orders.length) / customersPerSecond - io.now()));
  }
  void Promise.all(orders).then((outcomes) => logGroup(io, outcomes));
}

/** Returns why the order failed, or undefined if it was served. */
async function placeOrder(address: string): Promise<string | undefined> {
  const socket = await withDeadline(connectAddress(address, 80), timeoutMs);
  const exchange = async (): Promise<string | undefined> => {
    const headers = [['Host', url.host] as const];
    const response = await sendRequest(socket, { method: 'GET', url, headers });
    const body = await text(response);
    return response.statusCode === 200 ? undefined : `${response.statusCode} ${body.trim()}`;
  };
  return withDeadline(exchange(), timeoutMs).finally(() => socket.destroy());
}

function logGroup(io: ProgramIo, outcomes: readonly (string | undefined)[]): void {
  const failures = outcomes.filter((outcome) => outcome !== undefined);
  const summary = `${outcomes.length - failures.length} of ${outcomes.length} served.`;
  io.log(failures.length > 0 ? `${summary} Last error: ${failures.at(-1)}` : summary);
}
