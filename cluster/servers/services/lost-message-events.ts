import { setTimeout as sleep } from 'node:timers/promises';
import { type Event, formatTime, type Service, type Stored } from 'course/kit';
import { toWebRequest } from '../../client/backend.ts';
import type { AdminClient } from '../../supervisor/admin-client.ts';
import { clusterNow } from '../../supervisor/steady-clock.ts';
import type { Target } from './service-listener.ts';

/** Another user must not be able to flood the apiserver with writes. */
const writeIntervalMs = 1000;
const message =
  'Dropped a message from this computer, because its client closed the connection before the cluster could tell which user sent it. Wait for the reply before you close the connection, or use kubectl port-forward.';

/** Counts the dropped messages of each Service or Pod in one Warning event. */
export class LostMessageEvents {
  /** The counts that haven't been written yet, by the target's name. */
  readonly #pending = new Map<string, number>();
  #isWriting = false;

  constructor(private readonly client: AdminClient) {}

  record({ name }: Target): void {
    this.#pending.set(name, (this.#pending.get(name) ?? 0) + 1);
    if (!this.#isWriting) void this.#writePending();
  }

  async #writePending(): Promise<void> {
    this.#isWriting = true;
    for (const [target, count] of this.#pending) {
      this.#pending.delete(target);
      // The object may be gone, or the apiserver broken. The daemon's log has the refusal too.
      await this.#write(target, count).catch(() => {});
      await sleep(writeIntervalMs, undefined, { ref: false });
    }
    this.#isWriting = false;
  }

  async #write(target: string, count: number): Promise<void> {
    const [label, namespace, name] = target.split(/[ /]/) as [string, string, string];
    const kind = label === 'Pod' ? 'Pod' : 'Service';
    const base = `/api/v1/namespaces/${namespace}`;
    const objectUrl = `${base}/${kind.toLowerCase()}s/${name}`;
    const { uid } = (await this.client.get<Stored<Service>>(objectUrl)).metadata;
    const eventName = `${uid}.message-dropped`;
    const url = `${base}/events/${eventName}`;
    const previous = await this.client.get<Event>(url).catch(() => undefined);
    const now = formatTime(clusterNow());
    const event: Event = {
      metadata: { namespace, name: eventName },
      involvedObject: { apiVersion: 'v1', kind, namespace, name, uid },
      type: 'Warning',
      reason: 'MessageDropped',
      message,
      source: { component: 'host-proxy' },
      firstTimestamp: now,
      ...previous,
      lastTimestamp: now,
      count: (previous?.count ?? 0) + count,
    };
    if (previous) await this.client.put(url, event);
    else await this.client.send({ web: toWebRequest('POST', `${base}/events`, { body: event }) });
  }
}
