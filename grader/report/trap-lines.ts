import { primerId } from '../../exercises/index.ts';
import { type Line, line, plainText, wrapLine } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import type { Trap } from '../verdict/record.ts';

/** Renders the note about a trap: the line, the explanation, and any `advice` on learning more. */
export function trapLines(trap: Trap | undefined, width: number, advice?: string): Line[] {
  if (!trap) return [];
  const where = trap.file ? `${trap.line} (${trap.file})` : trap.line;
  return [
    line(t('Check line {line}: {code}', { line: where, code: trap.code }), 'strong'),
    line(t(trap.message, trap.values)),
    ...(advice ? [line(advice, 'muted')] : []),
  ].flatMap((each) => wrapLine(each, width));
}

/** Formats the note about a trap as indented text for 80 columns. */
export function formatTrap(trap: Trap | undefined): string {
  const command = `npx course read ${primerId}`;
  return trapLines(trap, 78, t('New to TypeScript? {command}', { command }))
    .map((each) => `  ${plainText(each)}`)
    .join('\n');
}
