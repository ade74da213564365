import { expect, it } from 'vitest';
import { exportFormats } from '../../../classroom/index.ts';
import { type OutputOptions, rejectUnusedOptions } from './export-options.ts';

it.each<[OutputOptions, string]>([
  [{ format: 'json', into: 'a' }, '--into has no effect with --format json.'],
  [{ format: 'csv', column: 'a' }, '--column has no effect without --into.'],
  [{ format: 'moodle', into: 'a', column: 'a' }, '--column has no effect with --format moodle.'],
  [{ format: 'canvas', into: 'a', sheet: 'a' }, '--sheet has no effect with --format canvas.'],
  [{ format: 'mail', zeros: true }, '--zeros has no effect with --format mail.'],
  [{ into: 'a', learner: 'a' }, '--learner has no effect with --into.'],
  [{ to: 'a' }, '--to has no effect without --format.'],
])('rejects %j', (options, message) => {
  expect(() => rejectUnusedOptions(options, exportFormats)).toThrow(message);
});
