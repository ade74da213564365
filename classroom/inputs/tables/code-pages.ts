// Built as dist/code-pages.js, and only loaded for bytes that aren't UTF-8, because the code pages'
// tables are large. Import it through `load-code-pages.ts`. TextDecoder isn't enough, because it
// can't encode, and lacks the MS-DOS code pages and Windows' additions to EUC-KR.
import iconv from 'iconv-lite';
import type { Encoding } from './encoding.ts';

/**
 * The code pages that spreadsheets save: those of Windows, then those of Excel's "CSV (Macintosh)"
 * and "CSV (MS-DOS)". Weeks store these names as answers, so never change one.
 */
export const codePages: readonly Encoding[] = [
  defineCodePage('Windows-1252', 'cp1252', 'Western European'),
  defineCodePage('Windows-1250', 'cp1250', 'Central European'),
  defineCodePage('Windows-1251', 'cp1251', 'Cyrillic'),
  defineCodePage('Windows-1253', 'cp1253', 'Greek'),
  defineCodePage('Windows-1254', 'cp1254', 'Turkish'),
  defineCodePage('Windows-1255', 'cp1255', 'Hebrew'),
  defineCodePage('Windows-1256', 'cp1256', 'Arabic'),
  defineCodePage('Windows-1257', 'cp1257', 'Baltic'),
  defineCodePage('Windows-1258', 'cp1258', 'Vietnamese'),
  defineCodePage('Windows-874', 'cp874', 'Thai'),
  defineCodePage('GBK', 'gb18030', 'Simplified Chinese'),
  defineCodePage('Big5', 'big5hkscs', 'Traditional Chinese'),
  defineCodePage('Shift-JIS', 'cp932', 'Japanese'),
  defineCodePage('EUC-KR', 'cp949', 'Korean'),
  defineCodePage('Macintosh', 'macroman', 'Western European'),
  defineCodePage('DOS-850', 'cp850', 'Western European'),
  defineCodePage('DOS-852', 'cp852', 'Central European'),
  defineCodePage('DOS-857', 'cp857', 'Turkish'),
  defineCodePage('DOS-866', 'cp866', 'Cyrillic'),
];

function defineCodePage(name: string, label: string, description: string): Encoding {
  const decode = (bytes: Uint8Array): string => {
    const text = iconv.decode(bytes, label);
    // Vietnamese tone marks are stored apart from their letters.
    return label === 'cp1258' ? text.normalize() : text;
  };
  const encode = (text: string): Uint8Array | null => {
    const bytes = iconv.encode(text, label);
    return decode(bytes) === text ? bytes : null;
  };
  return { name, description, unitBytes: 1, bomBytes: 0, decode, encode };
}
