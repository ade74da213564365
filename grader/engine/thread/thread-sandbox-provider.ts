import { type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import { SandboxUnavailableError } from '../../boundary/loss-errors.ts';
import type { SandboxProvider } from '../../boundary/session.ts';
import type { ThreadRequest, ThreadResponses } from './protocol.ts';
import type { ThreadStatus } from './thread-status.ts';

/**
 * Provides sandboxes to a session in a worker thread. Each request goes to the main thread, and
 * this thread blocks until the response arrives. `sender` is merged into every message, to tell
 * apart sessions that share a thread.
 */
export function createThreadSandboxProvider(
  port: MessagePort,
  status: ThreadStatus,
  sender: object = {},
): SandboxProvider {
  function send<Q extends ThreadRequest>(request: Q): ThreadResponses[Q['method']] {
    port.postMessage({ ...request, ...sender });
    status.sleep();
    return receiveMessageOnPort(port)!.message as ThreadResponses[Q['method']];
  }
  return {
    take: (previousFailed) => {
      const sandbox = send({ method: 'sandbox', previousFailed });
      if ('unavailable' in sandbox)
        throw new SandboxUnavailableError(sandbox.message, sandbox.unavailable);
      return sandbox;
    },
    onReady: () => port.postMessage({ type: 'sandbox-ready', ...sender }),
    onWait: (isWaiting) => {
      status.waiting = isWaiting;
    },
    getLoss: () => send({ method: 'why-lost' }),
    module: (from, specifier) => send({ method: 'module', from, specifier }),
  };
}
