// The groups in the order of the brief. Each is a step.
// @seed 497365050
import { describe } from 'vitest';
import { anyFiles, anyLife, anyLines, anyPieces } from './groups/any-logs.ts';
import { crashes } from './groups/crashes.ts';
import { delivery } from './groups/delivery.ts';
import { logFormat } from './groups/log-format.ts';
import { longLines } from './groups/long-lines.ts';
import { rotation } from './groups/rotation.ts';

describe('Log format', () => {
  logFormat();
  anyLines();
});
describe('Long lines', () => {
  longLines();
  anyPieces();
});
describe('Rotation', () => {
  rotation();
  anyFiles();
});
describe('Delivery', () => {
  delivery();
  crashes();
  anyLife();
});
