import { removeComments, scanTokens } from '../../text/index.ts';
import { hashText } from '../bundle/hash.ts';

/**
 * Hashes TypeScript source without its comments, layout and trailing commas. Answer keys store the
 * result, so it can't follow improvements to `isSameCode`, or depend on a minifier's version.
 */
export function hashCode(source: string): string {
  const code = removeComments(source, { flat: true });
  const tokens = Array.from(scanTokens(code, { flat: true }), ({ text }) => text);
  const isTrailingComma = (index: number) =>
    tokens[index] === ',' && /^[)\]}]/.test(tokens[index + 1] ?? '');
  return hashText(tokens.filter((_, index) => !isTrailingComma(index)).join(' '));
}
