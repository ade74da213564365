/// <reference lib="dom" />
import { interpolate } from '../../text/messages.ts';

let messages: Readonly<Record<string, string>> | undefined;

/**
 * Returns a localized message in a page script. The key must be in one of the page's
 * `messageSections`.
 */
export function translate(key: string, values?: Parameters<typeof interpolate>[1]): string {
  messages ??= JSON.parse(document.body.dataset.words!) as Record<string, string>;
  return interpolate(messages[key]!, values);
}
