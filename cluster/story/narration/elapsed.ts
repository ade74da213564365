import { t } from '#simulation';

/** Shorter waits aren't mentioned. */
const minWaitMs = 10_000;

/** Prefixes a sentence that starts with `The` with how long nothing happened before it. */
export function prefixWithWait(ms: number, sentence: string): string {
  if (ms < minWaitMs) return sentence;
  const seconds = Math.round(ms / 1000);
  const event = sentence.replace(/^The /, 'the ');
  return seconds < 120
    ? t('After {seconds} seconds, {event}', { seconds, event })
    : t('After {minutes} minutes, {event}', { minutes: Math.round(seconds / 60), event });
}
