import { expect, it } from 'vitest';
import { parseStressOptions } from './stress-options.ts';

// Except for the last, the values are what `stress --verbose` 1.0.7 prints.
it.each([
  ['-c 1 -t 5m', { processors: 1, bytes: 0, seconds: 300 }],
  ['--vm 1 --vm-bytes 1m --timeout 1', { bytes: 1_048_576, seconds: 1 }],
  ['-m 2', { bytes: 2 * 268_435_456 }],
  ['-m 1 --vm-bytes 1.5MB', { bytes: 1 }],
  ['-mem-total 150Mi -cpus 2', { processors: 2, bytes: 150 * 2 ** 20 }],
])('parses %s', (commandLine, options) => {
  expect(parseStressOptions(commandLine.split(' '))).toMatchObject(options);
});

it.each([
  ['--vm 1 --vm-bytes 1Gi', 'unrecognized suffix: i'],
  ['-c 1 -t m', 'invalid number: m'],
])('rejects %s', (commandLine, message) => {
  expect(() => parseStressOptions(commandLine.split(' '))).toThrow(message);
});
