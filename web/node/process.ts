import { EventEmitter } from 'node:events';

export const env: Record<string, string | undefined> = {};
export const cwd = (): string => '/';

/** A minimal `process` for the browser. */
export default Object.assign(new EventEmitter(), {
  env,
  cwd,
  pid: 1,
  argv: [],
  platform: 'browser',
  execPath: 'node',
  versions: {},
  kill: (): boolean => true,
  nextTick: (callback: (...values: unknown[]) => void, ...values: unknown[]): void =>
    queueMicrotask(() => callback(...values)),
});
