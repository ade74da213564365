/// <reference lib="dom" />
import { interpolate } from './interpolate.ts';

/**
 * Returns a localized message in a page script. The key must be in one of the page's
 * `messageSections`.
 */
export function translate(key: string, values?: Parameters<typeof interpolate>[1]): string {
  return interpolate(JSON.parse(document.body.dataset.words!)[key], values);
}
