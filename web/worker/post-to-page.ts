import type { WorkerProgress, WorkerResult } from './protocol.ts';

/** Posts a message to the page. It's bound early, before learner code can replace `postMessage`. */
export const postToPage: (message: WorkerProgress | WorkerResult) => void =
  globalThis.postMessage.bind(globalThis);
