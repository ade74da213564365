import { type Command, InvalidArgumentError, type OptionValues } from 'commander';

/**
 * Adds the options that let `class export` and `class term` fill in a teacher's own spreadsheet.
 */
export function addFillOptions<Args extends unknown[], Options extends OptionValues>(
  command: Command<Args, Options>,
) {
  return command
    .option('--into <file>', 'fill in your own spreadsheet (CSV or .xlsx)')
    .option('--column <name>', 'the column for the grades (default: the title)')
    .option('--sheet <name>', 'the sheet to use, if several have that column')
    .option('--out-of <points>', 'the maximum points for that column', parseMaxPoints)
    .option('--to <file>', 'write to this file instead of printing');
}

function parseMaxPoints(text: string): number {
  if (/^[1-9]\d{0,2}(?:,\d{3}|\.\d\d0)$/.test(text))
    throw new InvalidArgumentError('That is ambiguous. Write it like 1000 or 1.5.');
  const points = /^\d{1,6}(?:[.,]\d+)?$/.test(text) ? Number(text.replace(',', '.')) : 0;
  if (points > 0) return points;
  throw new InvalidArgumentError('Expected a number above 0, such as 100.');
}
