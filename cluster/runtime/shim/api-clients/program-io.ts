import { setTimeout as sleep } from 'node:timers/promises';
import { containerEnv } from '../container-env.ts';
import type { callApi } from './call-api.ts';

/** Everything that a program needs from its container. Tests simulate it. */
export interface ProgramIo {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly log: (line: string) => void;
  /** A monotonic time in milliseconds. */
  readonly now: () => number;
  readonly sleep: (ms: number) => Promise<void>;
  readonly callApi: typeof callApi;
}

export const processIo: ProgramIo = {
  env: containerEnv,
  log: (line) => console.log(line),
  now: () => performance.now(),
  sleep: (ms) => sleep(ms),
  // Loaded lazily, because every web server imports this file.
  callApi: async (...args) => (await import('./call-api.ts')).callApi(...args),
};
