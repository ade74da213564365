import type { Call } from '#scene';
import type { CoreResponse } from '../kubernetes/live/exchange.ts';
import type { NewRequest } from '../supervisor/request-queue.ts';

/** A scene's connection to its cluster, which is either live or simulated. */
export interface SceneConnection {
  /** A namespace that doesn't exist yet. */
  readonly namespace: string;
  readonly isSimulated: boolean;
  /** Calls a function in a file that runs without a cluster. Rejects if it throws or times out. */
  readonly call: (
    exercise: string,
    name: string,
    args: readonly unknown[],
  ) => Promise<Pick<Call, 'result' | 'stoodIn'>>;
  /** Sends a request as the admin. */
  readonly request: (request: NewRequest) => Promise<CoreResponse>;
  /** Lets the cluster run briefly. */
  readonly pause: () => Promise<void>;
  /** Sends a request to an address, and returns the name of the Pod that responds, if any. */
  readonly visit: (address: string, port: number) => Promise<string | undefined>;
}
