import type { PacketHost } from 'course/kit';

/** Nobody asks for senders that were put on a list longer ago: the API takes no larger timeout. */
const longestMs = 86_400_000;

/** The kernel's lists for `-m recent`: who was sent to an endpoint, and when. So a Service can send a client there again. */
export class RecentLists {
  /** By list and sender, in milliseconds. */
  readonly #times = new Map<string, Map<string, number>>();

  note(lists: readonly string[], sender: string, now: number): void {
    for (const list of lists) {
      const times = this.#times.get(list) ?? new Map();
      this.#times.set(list, times.set(sender, now));
    }
  }

  /** How many seconds ago each sender was put on each list. */
  read(now: number): NonNullable<PacketHost['recent']> {
    const ages = [...this.#times].map(([list, times]) => {
      for (const [sender, at] of times) if (now - at > longestMs) times.delete(sender);
      if (times.size === 0) this.#times.delete(list);
      return [
        list,
        Object.fromEntries([...times].map(([sender, at]) => [sender, (now - at) / 1000])),
      ];
    });
    return Object.fromEntries(ages);
  }
}
