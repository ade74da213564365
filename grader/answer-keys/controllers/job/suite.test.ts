// @seed 587380831
import { describe } from 'vitest';
import { testCountingOnce } from './groups/counting-once.ts';
import { testWantedPods } from './groups/how-many-pods.ts';
import { testWriteOrder } from './groups/notes-first.ts';
import { testCompletionAndFailure } from './groups/the-end.ts';
import { testBackoff } from './groups/waiting.ts';

describe('How many Pods', testWantedPods);
describe('Back-off', testBackoff);
describe('Completion and failure', testCompletionAndFailure);
describe('Counting once', testCountingOnce);
describe('Write order', testWriteOrder);
