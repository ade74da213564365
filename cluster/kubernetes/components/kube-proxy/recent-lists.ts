import type { PacketHost } from 'course/kit';

/**
 * Older entries can be dropped, because this is the longest session affinity timeout that the API
 * accepts.
 */
const maxAgeMs = 86_400_000;

/**
 * Simulates the kernel's lists for iptables `-m recent`, which record when a client was sent to an
 * endpoint so that a Service can send it there again.
 */
export class RecentLists {
  /** Timestamps in milliseconds, by list and then by sender. */
  readonly #times = new Map<string, Map<string, number>>();

  record(lists: readonly string[], sender: string, now: number): void {
    for (const list of lists) {
      const times = this.#times.get(list) ?? new Map();
      this.#times.set(list, times.set(sender, now));
    }
  }

  /** Returns how many seconds ago each sender was added to each list. */
  getAges(now: number): NonNullable<PacketHost['recent']> {
    const ages = [...this.#times].map(([list, times]) => {
      for (const [sender, at] of times) {
        if (now - at > maxAgeMs) times.delete(sender);
      }
      if (times.size === 0) this.#times.delete(list);
      return [
        list,
        Object.fromEntries([...times].map(([sender, at]) => [sender, (now - at) / 1000])),
      ];
    });
    return Object.fromEntries(ages);
  }
}
