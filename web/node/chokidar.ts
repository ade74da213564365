import { EventEmitter } from 'node:events';
import { watch as watchFolder } from 'node:fs';
import { join } from 'node:path';

/**
 * A minimal chokidar for the browser, which reports changes in one directory of the in-memory file
 * system.
 */
export function watch(folder: string): EventEmitter & { close(): void } {
  const events = new EventEmitter();
  const watcher = watchFolder(folder, (kind, name) =>
    events.emit('all', kind, join(folder, `${name}`)),
  );
  queueMicrotask(() => events.emit('ready'));
  return Object.assign(events, { close: () => watcher.close() });
}
