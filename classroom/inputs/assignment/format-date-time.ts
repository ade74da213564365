import { parseOffsetMs } from './time-zone.ts';

/** An assignment's time zones. */
export interface AssignmentTimeZones {
  readonly timeZone?: string | null;
  readonly clockZone?: string | null;
}

/**
 * Formats a timestamp in the assignment's time zone, or else this machine's:
 * `4 Dec 2026, 14:05 CET`.
 */
export function formatDateTime(ms: number, { timeZone, clockZone }: AssignmentTimeZones): string {
  const zone = timeZone ?? clockZone ?? undefined;
  const offset = parseOffsetMs(zone ?? '');
  const day = { day: 'numeric', month: 'short', year: 'numeric' } as const;
  const format = { ...day, hour: '2-digit', minute: '2-digit' } as const;
  if (offset === null)
    return new Date(ms).toLocaleString('en-GB', {
      ...format,
      timeZone: zone,
      timeZoneName: 'short',
    });
  // `Intl` would name the offset GMT+1, which isn't how the assignment spells it.
  return `${new Date(ms + offset).toLocaleString('en-GB', { ...format, timeZone: 'UTC' })} UTC${zone}`;
}
