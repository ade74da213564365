import { ClassInputError } from '../common/class-input-error.ts';

/**
 * File formats other than plain text, recognized by their first bytes and the names inside. The
 * first match wins.
 */
const nonTextFormats = [
  { kind: 'an OpenDocument file (.ods)', signature: /^PK.*vnd\.oasis\.opendocument/s },
  { kind: 'an Apple Numbers file', signature: /^PK.*Index(?:\/Document\.iwa|\.zip)/s },
  { kind: 'a binary workbook (.xlsb)', signature: /^PK.*xl\/workbook\.bin/s },
  // The main part can have any name, so accept every Office package except documents and slides.
  {
    kind: 'a workbook (.xlsx)',
    signature:
      /^PK(?:.*xl\/workbook\.xml|(?!.*(?:word\/document|ppt\/presentation)).*_rels\/\.rels)/s,
  },
  { kind: 'a zip archive', signature: /^PK[^ -~]{2}/ },
  { kind: 'an old workbook (.xls), or one with a password', signature: /^ÐÏ.à/ },
  { kind: 'a PDF', signature: /^%PDF/ },
  // Many school systems export these with an .xls extension.
  {
    kind: 'a web page or XML',
    signature: /^(?:ï»¿)?\s*<(?:\?xml|!doctype|html|table|meta|head|style)/i,
  },
];

/** Checks by content whether a file is an .xlsx workbook. */
export function isXlsx(bytes: Uint8Array): boolean {
  return detectFormat(bytes) === 'a workbook (.xlsx)';
}

function detectFormat(bytes: Uint8Array): string | undefined {
  const text = Buffer.from(bytes).toString('latin1');
  return nonTextFormats.find(({ signature }) => signature.test(text))?.kind;
}

/** Throws a ClassInputError that names the format of a file that isn't plain text. */
export function rejectNonText(bytes: Uint8Array, path: string): void {
  const kind = detectFormat(bytes);
  if (kind === undefined) return;
  throw new ClassInputError(
    `${path} is ${kind}, which isn't supported here.`,
    'Open it in your spreadsheet program, and save or export it as "CSV UTF-8". A roster can also be an .xlsx file without a password.',
  );
}
