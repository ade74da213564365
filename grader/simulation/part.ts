import type { MessagePort } from 'node:worker_threads';
import { createRemoteModule } from '../boundary/remote-module.ts';
import { Session } from '../boundary/session.ts';
import { createThreadSandboxProvider } from '../engine/thread/thread-sandbox-provider.ts';
import { ThreadStatus } from '../engine/thread/thread-status.ts';
import { printBriefly } from '../verdict/print-briefly.ts';
import { loadTrusted } from './load-simulation.ts';
import type { PartOrder } from './play-protocol.ts';

/** A part as the play thread has it. */
export interface Part {
  readonly id: string;
  readonly module: object;
  /** The learner's, in a box; null for a reference. */
  readonly own: {
    readonly session: Session;
    readonly pulse: Pick<ThreadStatus, 'nextTest'>;
  } | null;
}

/** Makes a part ready. `port` leads to the main thread, which gives the boxes. */
export function partOf(order: PartOrder, port: MessagePort, threadId: number): Part {
  if ('reference' in order)
    return { id: order.id, module: loadTrusted(order.reference, `${order.id}.js`), own: null };
  const pulse = new ThreadStatus(order.pulse);
  pulse.threadId = threadId;
  const keeper = createThreadSandboxProvider(port, pulse, { part: order.id });
  const session = new Session(keeper, order.own, printBriefly);
  return { id: order.id, module: createRemoteModule(session), own: { session, pulse } };
}
