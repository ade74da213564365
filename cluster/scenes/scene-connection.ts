import type { Answer } from '../kubernetes/live/exchange.ts';
import type { NewRequest } from '../supervisor/request-queue.ts';

/** How a scene reaches its cluster, which is a living one or a simulated one. */
export interface SceneConnection {
  /** The workspace. */
  readonly root: string;
  /** Asks as the admin. */
  readonly ask: (request: NewRequest) => Promise<Answer>;
  /** Lets a moment pass. */
  readonly pause: () => Promise<void>;
  /** The name of the Pod that answers a request to this address; undefined if none does. */
  readonly visit: (address: string, port: number) => Promise<string | undefined>;
}
