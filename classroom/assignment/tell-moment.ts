import { offsetOf, ownZone } from './time-zone.ts';

/** Where the clocks of an assignment are. Classes of older versions lack both. */
export interface Clocks {
  readonly timeZone?: string | null;
  readonly clockZone?: string | null;
}

/** A moment for people, by the clocks of the assignment or else of this computer: `4 Dec 2026, 14:05 CET`. */
export function tellMoment(ms: number, { timeZone, clockZone }: Clocks): string {
  const zone = timeZone ?? clockZone ?? ownZone();
  const offset = offsetOf(zone);
  const day = { day: 'numeric', month: 'short', year: 'numeric' } as const;
  const format = { ...day, hour: '2-digit', minute: '2-digit' } as const;
  if (offset === null)
    return new Date(ms).toLocaleString('en-GB', {
      ...format,
      timeZone: zone,
      timeZoneName: 'short',
    });
  // Node 20 takes no offset for a zone.
  return `${new Date(ms + offset).toLocaleString('en-GB', { ...format, timeZone: 'UTC' })} UTC${zone}`;
}
