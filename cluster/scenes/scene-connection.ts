import type { Call } from '#scene';
import type { CoreResponse } from '../kubernetes/live/exchange.ts';
import type { NewRequest } from '../supervisor/request-queue.ts';

/** How a scene reaches its cluster, which is a living one or a simulated one. */
export interface SceneConnection {
  /** One that the cluster does not have yet. */
  readonly namespace: string;
  readonly isSimulated: boolean;
  /** Calls a function of a file that runs alone. Rejects if it throws or does not end. */
  readonly call: (
    exercise: string,
    name: string,
    args: readonly unknown[],
  ) => Promise<Pick<Call, 'result' | 'stoodIn'>>;
  /** Asks as the admin. */
  readonly ask: (request: NewRequest) => Promise<CoreResponse>;
  /** Lets a moment pass. */
  readonly pause: () => Promise<void>;
  /** The name of the Pod that answers a request to this address; undefined if none does. */
  readonly visit: (address: string, port: number) => Promise<string | undefined>;
}
