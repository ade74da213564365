import { burnCpu } from '../web/course-site.ts';
import type { Page } from '../web/site.ts';
import type { ProgramIo } from './program-io.ts';
import { renewForever } from './renew-lease.ts';

export const ordersPerSecond = 3;
export const cpuMsPerOrder = 25;
/** A Service spreads its requests at random, so a cashier has to absorb short bursts. */
const maxBurst = 6;

/**
 * A site whose capacity and CPU usage are the same on every computer. Every request is an order.
 * It closes as soon as it fails to renew its Pod's Lease, until a renewal succeeds.
 */
export function createCashierSite(io: ProgramIo): () => Page {
  let closure: string | undefined = 'still starting';
  void renewForever(io, (failure) => {
    const wasClosed = closure !== undefined;
    closure = failure && `failed to renew my Lease: ${failure.message}`;
    if (closure) io.log(`Closed: ${closure}`);
    else if (wasClosed) io.log('Open: renewed my Lease');
  });
  const takeToken = createTokenBucket(io);
  let cpuAtLastOrder = process.cpuUsage();
  return () => {
    if (closure) return { status: 503, body: `This cashier is closed: ${closure}\n` };
    if (!takeToken()) return { status: 503, body: 'This cashier is too busy.\n' };
    // The server's own overhead depends on the computer, so it counts toward the order's cost.
    const { user, system } = process.cpuUsage(cpuAtLastOrder);
    burnCpu(cpuMsPerOrder - (user + system) / 1000);
    cpuAtLastOrder = process.cpuUsage();
    return { body: 'Enjoy your meal.\n' };
  };
}

/** Returns a function that takes a token if there is one. */
function createTokenBucket({ now }: ProgramIo): () => boolean {
  let tokens = 1;
  let filledAt = now();
  return () => {
    tokens = Math.min(maxBurst, tokens + ((now() - filledAt) / 1000) * ordersPerSecond);
    filledAt = now();
    if (tokens < 1) return false;
    tokens--;
    return true;
  };
}
