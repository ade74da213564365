import type { LearnerContext, ProgressPort } from '../../bin/index.ts';
import { readStoredProgress } from './page-progress.ts';
import {
  applyReadingEvents,
  listQueuedEvents,
  type QueuedEvent,
  watchQueuedEvents,
} from './reading-events.ts';

/**
 * Wraps the workbench's progress port to apply the events queued by lesson pages. They stay queued
 * until a workspace exists.
 */
export function withReadingEvents(
  port: ProgressPort,
  context: Pick<LearnerContext, 'session'>,
): ProgressPort {
  const appliedKeys = new Set<string>();
  return {
    ...port,
    read() {
      const events = listQueuedEvents().filter(({ key }) => !appliedKeys.has(key));
      if (context.session && events.length > 0) {
        context.session.progress.update((progress) => applyReadingEvents(progress, events));
        for (const { key } of events) appliedKeys.add(key);
        void removeIfStored(events);
      }
      return port.read();
    },
    watch(onChange) {
      const controller = new AbortController();
      watchQueuedEvents(onChange, controller.signal);
      return () => controller.abort();
    },
  };
}

/**
 * Dequeues events only once they're in the database, because if it's full they're the only copy.
 * IndexedDB runs this read after any earlier write.
 */
async function removeIfStored(events: readonly QueuedEvent[]): Promise<void> {
  const stored = await readStoredProgress();
  if (JSON.stringify(applyReadingEvents(stored, events)) !== JSON.stringify(stored)) return;
  for (const { key } of events) localStorage.removeItem(key);
}
