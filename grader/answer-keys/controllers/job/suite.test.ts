// @seed 587380831
import { describe } from 'vitest';
import { testBackoff } from './groups/backoff.ts';
import { testCompletionAndFailure } from './groups/completion.ts';
import { testCountingOnce } from './groups/counting-once.ts';
import { testWantedPods } from './groups/wanted-pods.ts';
import { testWriteOrder } from './groups/write-order.ts';

describe('How many Pods', testWantedPods);
describe('Back-off', testBackoff);
describe('Completion and failure', testCompletionAndFailure);
describe('Counting once', testCountingOnce);
describe('Write order', testWriteOrder);
