import type { Clock, ResourceName, WatchEvent } from 'course/kit';
import type { Messages } from '../manager/caches.ts';

/** How many milliseconds late the controllers' caches hear of each resource. */
export type Lags = Readonly<Partial<Record<ResourceName, number>>>;

/** Messages that take their time to the controllers. All others hear at once. */
export function lagMessages(lags: Lags, clock: Clock): (who: string) => Messages {
  return (who) => ({
    late: () => false,
    wayOf(resource) {
      const ms = (who === 'controllers' && lags[resource]) || 0;
      const onTheWay: { readonly event: WatchEvent; readonly due: number }[] = [];
      return (sent) => {
        const now = clock.now();
        for (const event of sent) onTheWay.push({ event, due: now + ms });
        const arrived = onTheWay.findLastIndex(({ due }) => due <= now) + 1;
        return onTheWay.splice(0, arrived).map(({ event }) => event);
      };
    },
  });
}
