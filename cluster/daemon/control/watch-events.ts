import type { Event, Stored } from 'course/kit';
import type { AdminClient } from '../../supervisor/admin-client.ts';
import { clusterNow } from '../../supervisor/steady-clock.ts';
import type { ActivityLog } from './activity-log.ts';

/** Watches Kubernetes Events and adds new ones to the activity log. */
export async function watchEvents(client: AdminClient, activity: ActivityLog): Promise<void> {
  const startedAt = clusterNow();
  for await (const { type, object } of client.watch<Stored<Event>>('/api/v1/events')) {
    if (type === 'DELETED') continue;
    const at = Date.parse(object.lastTimestamp ?? object.metadata.creationTimestamp);
    // A watch starts by replaying existing Events. Their timestamps are truncated to whole seconds.
    if (at < startedAt - 1000) continue;
    const { kind = '', name = '' } = object.involvedObject;
    activity.recordEvent({
      at,
      warning: object.type === 'Warning',
      object: `${kind} ${name}`,
      reason: object.reason ?? '',
      message: object.message ?? '',
    });
  }
}
