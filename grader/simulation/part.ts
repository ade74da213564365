import type { MessagePort } from 'node:worker_threads';
import { createRemoteModule } from '../boundary/remote-module.ts';
import { Session } from '../boundary/session.ts';
import { createThreadSandboxProvider } from '../engine/thread/thread-sandbox-provider.ts';
import { ThreadStatus } from '../engine/thread/thread-status.ts';
import { printBriefly } from '../verdict/print-briefly.ts';
import { loadTrusted } from './load-simulation.ts';
import type { PartSpec } from './play-protocol.ts';

/** One exercise's module, loaded in the simulation thread. */
export interface Part {
  readonly id: string;
  readonly module: object;
  /** Set for the learner's part, which runs in a sandbox. Null for a reference solution. */
  readonly sandbox: {
    readonly session: Session;
    readonly status: Pick<ThreadStatus, 'nextTest'>;
  } | null;
}

/** Loads a part. `port` connects to the main thread, which provides the sandboxes. */
export function loadPart(spec: PartSpec, port: MessagePort, threadId: number): Part {
  if ('reference' in spec)
    return { id: spec.id, module: loadTrusted(spec.reference, `${spec.id}.js`), sandbox: null };
  const status = new ThreadStatus(spec.statusMemory);
  status.threadId = threadId;
  const provider = createThreadSandboxProvider(port, status, { part: spec.id });
  const session = new Session(provider, spec.entry, printBriefly);
  return { id: spec.id, module: createRemoteModule(session), sandbox: { session, status } };
}
