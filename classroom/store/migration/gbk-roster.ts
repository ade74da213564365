import { decodeText } from '../../../text/index.ts';
import type { Encoding } from '../../inputs/tables/encoding.ts';
import { loadCodePages } from '../../inputs/tables/load-code-pages.ts';
import { listNonAsciiWords } from '../../inputs/tables/readings.ts';

/**
 * A few names in GBK are also valid UTF-8, where 谢伟 reads as `лΰ`, and 0.13.0 could read such a file
 * as GBK. Returns GBK if a week's `knownTexts` only appear in that reading of the bytes.
 */
export function findGbkReading(
  bytes: Uint8Array,
  knownTexts: readonly string[],
): Encoding | undefined {
  const known = new Set(knownTexts.flatMap(listNonAsciiWords));
  const hasKnown = (text: string): boolean => listNonAsciiWords(text).some((one) => known.has(one));
  if (hasKnown(decodeText(bytes)) || !hasKnown(new TextDecoder('gbk').decode(bytes))) return;
  return loadCodePages().find(({ name }) => name === 'GBK');
}
