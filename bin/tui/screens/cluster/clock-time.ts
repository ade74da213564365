import { getMessages } from '../../../../text/messages.ts';

/**
 * Formats a timestamp as local time, such as `14:03:07`. Unlike an age, it doesn't go stale between
 * renders.
 */
export function formatClockTime(timestamp: number): string {
  const date = new Date(timestamp);
  return [date.getHours(), date.getMinutes(), date.getSeconds()]
    .map((part) => String(part).padStart(2, '0'))
    .join(':');
}

const dayMs = 24 * 60 * 60 * 1000;

/** Formats a creation timestamp as a time, or as a date if it's at least a day old. */
export function formatSince(timestamp: number, now: number): string {
  if (now - timestamp < dayMs) return formatClockTime(timestamp);
  return new Date(timestamp).toLocaleDateString(getMessages()?.language ?? 'en-GB', {
    day: 'numeric',
    month: 'short',
  });
}
