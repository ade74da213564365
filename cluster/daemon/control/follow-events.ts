import type { Event, Stored } from 'course/kit';
import type { AdminClient } from '../../supervisor/admin-client.ts';
import { clusterNow } from '../../supervisor/steady-clock.ts';
import type { Happenings } from './happenings.ts';

/** Notes the Events that components write for people. */
export async function followEvents(
  client: AdminClient,
  isClosed: () => boolean,
  happenings: Happenings,
): Promise<void> {
  const begun = clusterNow();
  for await (const { type, object } of client.watch<Stored<Event>>('/api/v1/events', isClosed)) {
    if (type !== 'ADDED' && type !== 'MODIFIED') continue;
    const at = Date.parse(object.lastTimestamp ?? object.metadata.creationTimestamp);
    // A watch begins with all that there is. Times of Events have whole seconds.
    if (at < begun - 1000) continue;
    const { kind = '', name = '' } = object.involvedObject;
    happenings.noteEvent({
      at,
      warning: object.type === 'Warning',
      object: `${kind} ${name}`,
      reason: object.reason ?? '',
      message: object.message ?? '',
    });
  }
}
