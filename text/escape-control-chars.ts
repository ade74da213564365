/**
 * Characters that control a terminal or the text direction instead of being printed: control
 * characters other than newline and tab, C1 controls, bidirectional marks, line separators and lone
 * surrogates.
 */
const controlCharacters =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: matching them is the point
  /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]|[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/g;

/**
 * The characters that don't belong in a document: control characters other than tabs and line
 * breaks, those that reorder the text after them, and code points that UTF-8 or XML can't hold.
 */
const unprintableCharacters = /(?![\t\n\r])[\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069\ufffe\uffff]/gu;

/**
 * Matches line starts that GitHub Actions and Azure Pipelines would interpret as a workflow
 * command.
 */
export const workflowCommand: RegExp = /^([ \t]*)(?=::|##\[|##vso\[)(.)/gm;

/**
 * Makes untrusted text safe to print: control characters become visible escapes such as
 * `\u001b[2J`, and text longer than `maxLength` is truncated. This is the only place that sanitizes
 * text from learners and their clusters for terminals. JSON input still parses to the same value.
 */
export function escapeControlChars(text: string, maxLength = Number.POSITIVE_INFINITY): string {
  const truncated = text.length <= maxLength ? text : `${text.slice(0, maxLength)}... (cut)`;
  return truncated
    .replace(controlCharacters, escapeCharacter)
    .replace(
      workflowCommand,
      (_, margin: string, first: string) => margin + escapeCharacter(first),
    );
}

/**
 * Prepares text for a file, such as a table or a page. Unlike a terminal, a file can keep any line
 * break, and the marks that right-to-left languages need.
 */
export function escapeUnprintable(text: string): string {
  return text.replace(unprintableCharacters, escapeCharacter);
}

/** Matches the ANSI color codes that the course emits, such as `\u001b[1;36m`. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: matching them is the point
const colorCodes = /(\u001b\[[\d;]+m)/;

/** Escapes control characters, but keeps ANSI color codes. */
export function escapeControlCharsExceptColors(text: string): string {
  return text
    .split(colorCodes)
    .map((part, i) => (i % 2 === 1 ? part : part.replace(controlCharacters, escapeCharacter)))
    .join('');
}

function escapeCharacter(char: string): string {
  return `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
