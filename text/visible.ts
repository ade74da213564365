/**
 * Characters that steer a terminal or turn the direction of text instead of standing for themselves:
 * control characters but newline and tab, C1 controls, bidirectional marks, line separators, half characters.
 */
const steering =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
  /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]|[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/g;

/** Where a line begins with what GitHub and Azure take for a command of a workflow, printed by anything. */
const command = /^([ \t]*)(?=::|##\[|##vso\[)(.)/gm;

/**
 * A text from outside as it may be printed anywhere: steering characters become visible, as in `\u001b[2J`, and what is longer
 * than `cap` characters is cut. The one place where texts of learners and of their clusters are made harmless for terminals.
 * JSON stays the same JSON.
 */
export function makeVisible(text: string, cap = Number.POSITIVE_INFINITY): string {
  const kept = text.length <= cap ? text : `${text.slice(0, cap)}... (cut)`;
  return kept
    .replace(steering, escapeCharacter)
    .replace(command, (_, margin: string, first: string) => margin + escapeCharacter(first));
}

/** Colors as the course paints them: `\u001b[1;36m`. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
const colors = /(\u001b\[[\d;]+m)/;

/** The same for a text that the course has painted: its colors stay. */
export function makePaintedVisible(text: string): string {
  return text
    .split(colors)
    .map((part, i) => (i % 2 === 1 ? part : part.replace(steering, escapeCharacter)))
    .join('');
}

function escapeCharacter(char: string): string {
  return `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
