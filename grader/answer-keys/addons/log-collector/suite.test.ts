// Each group is one step of the brief, in the same order.
// @seed 497365050
import { describe } from 'vitest';
import { testCrashes } from './groups/crashes.ts';
import { testDelivery } from './groups/delivery.ts';
import { testGaps } from './groups/gaps.ts';
import { testLogFormat } from './groups/log-format.ts';
import { testLongLines } from './groups/long-lines.ts';
import {
  testRandomEvents,
  testRandomFiles,
  testRandomLines,
  testRandomPieces,
} from './groups/random-logs.ts';
import { testRotation } from './groups/rotation.ts';

describe('Log format', () => {
  testLogFormat();
  testRandomLines();
});
describe('Long lines', () => {
  testLongLines();
  testRandomPieces();
});
describe('Rotation', () => {
  testRotation();
  testRandomFiles();
});
describe('Delivery', () => {
  testDelivery();
  testGaps();
  testCrashes();
  testRandomEvents();
});
