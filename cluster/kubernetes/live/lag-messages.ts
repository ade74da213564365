import type { Clock, ResourceName, WatchEvent } from 'course/kit';
import type { EventDelivery } from '../manager/caches.ts';

/** How long watch events take to reach the controllers' caches, in milliseconds by resource. */
export type Lags = Readonly<Partial<Record<ResourceName, number>>>;

/**
 * Delays watch events on their way to the controllers. Other components receive them immediately.
 */
export function lagMessages(lags: Lags, clock: Clock): (component: string) => EventDelivery {
  return (component) => ({
    late: () => false,
    createChannel(resource) {
      const lagMs = (component === 'controllers' && lags[resource]) || 0;
      const inFlight: { readonly event: WatchEvent; readonly due: number }[] = [];
      return (sent) => {
        const now = clock.now();
        for (const event of sent) inFlight.push({ event, due: now + lagMs });
        const arrived = inFlight.findLastIndex(({ due }) => due <= now) + 1;
        return inFlight.splice(0, arrived).map(({ event }) => event);
      };
    },
  });
}
