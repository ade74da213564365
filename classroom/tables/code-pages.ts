// Built as dist/code-pages.js, and only loaded for bytes that aren't UTF-8, because the detector's
// models and the code pages' tables take over a megabyte. Import it through `load-code-pages.ts`.
import iconv from 'iconv-lite';
import { chardet } from 'jschardet';

/**
 * The code pages that spreadsheets save: those of Windows, then those of Excel's "CSV (Macintosh)"
 * and "CSV (MS-DOS)". Maps the libraries' name for each to the one that people know.
 */
const codePages = {
  cp1252: 'Windows-1252',
  cp1250: 'Windows-1250',
  cp1251: 'Windows-1251',
  cp1253: 'Windows-1253',
  cp1254: 'Windows-1254',
  cp1255: 'Windows-1255',
  cp1256: 'Windows-1256',
  cp1257: 'Windows-1257',
  gb18030: 'GBK',
  big5hkscs: 'Big5',
  cp932: 'Shift JIS',
  cp949: 'EUC-KR',
  'mac-roman': 'Macintosh',
  cp850: 'MS-DOS (850)',
  cp852: 'MS-DOS (852)',
  cp857: 'MS-DOS (857)',
  cp866: 'MS-DOS (866)',
};
type Label = keyof typeof codePages;
const labels = Object.keys(codePages) as Label[];

/** A character encoding from before Unicode. */
export interface CodePage {
  readonly name: string;
  decode(bytes: Uint8Array): string;
  /** Returns null if the code page lacks one of the characters. */
  encode(text: string): Uint8Array | null;
}

export function getCodePage(label: Label): CodePage {
  const decode = (bytes: Uint8Array) => iconv.decode(bytes, label);
  const encode = (text: string) => {
    const bytes = iconv.encode(text, label);
    return decode(bytes) === text ? bytes : null;
  };
  return { name: codePages[label], decode, encode };
}

/** Lists the code pages in which the bytes are valid, most likely first. There's always one. */
export function listCodePages(bytes: Uint8Array): CodePage[] {
  // A byte that a code page doesn't define becomes a control character or U+FFFD.
  return [...new Set([...rankCodePages(keepNonAsciiPhrases(bytes)), ...labels])]
    .map(getCodePage)
    .filter(({ decode }) => !/[\x80-\x9f\ufffd]/.test(decode(bytes)));
}

/** The detector takes a millisecond, and an archive may repeat one folder's name for 10,000 files. */
let lastRanking = { sample: '', ranked: [] as Label[] };

function rankCodePages(sample: string): Label[] {
  if (sample === lastRanking.sample) return lastRanking.ranked;
  const options = { includeEncodings: labels, compatNames: false, ignoreThreshold: true };
  const detected = chardet.detectAll(Buffer.from(sample, 'latin1'), options);
  const ranked = detected.flatMap(({ encoding }) => labels.filter((label) => label === encoding));
  lastRanking = { sample, ranked };
  return ranked;
}

/**
 * Ids, addresses and English names would drown out the few words that tell the code pages apart.
 * The second byte of an East Asian character can be any from 0x40.
 */
function keepNonAsciiPhrases(bytes: Uint8Array): string {
  const text = Buffer.from(bytes).toString('latin1');
  const phrases = text.match(/(?:[\x80-\xff][\x40-\x7e]?|[A-Za-z ])+/g) ?? [];
  return phrases.filter((phrase) => /[\x80-\xff]/.test(phrase)).join('\n');
}
