// @seed 587380831
import { describe } from 'vitest';
import { testCountingOnce } from './groups/counting-once.ts';
import { testHowManyPods } from './groups/how-many-pods.ts';
import { testNotesFirst } from './groups/notes-first.ts';
import { testTheEnd } from './groups/the-end.ts';
import { testWaiting } from './groups/waiting.ts';

describe('How many Pods', testHowManyPods);
describe('Back-off', testWaiting);
describe('Completion and failure', testTheEnd);
describe('Counting once', testCountingOnce);
describe('Write order', testNotesFirst);
