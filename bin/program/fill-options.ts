import { type Command, InvalidArgumentError } from 'commander';

/** The options with which `class export` and `class term` fill in a teacher's own table. */
export function addFillOptions(command: Command): Command {
  return command
    .option('--into <file>', 'fill in your own table, CSV or .xlsx')
    .option('--column <name>', 'its column for the grades; by default the title')
    .option('--sheet <name>', 'its sheet, if several have that column')
    .option('--out-of <points>', 'the full points in that column', fullPoints)
    .option('--to <file>', 'write this file instead of printing');
}

function fullPoints(text: string): number {
  const points = /^\d{1,6}(?:[.,]\d+)?$/.test(text) ? Number(text.replace(',', '.')) : 0;
  if (points > 0) return points;
  throw new InvalidArgumentError('write a number above 0, such as 100.');
}
