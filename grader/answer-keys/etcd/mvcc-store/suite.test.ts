// @seed 1996298470
import { describe } from 'vitest';
import { testCompaction } from './groups/compaction.ts';
import { testDeleting } from './groups/deleting.ts';
import { testReadingChanges } from './groups/reading-changes.ts';
import { testReadingPast } from './groups/reading-past.ts';
import { testRevisions } from './groups/revisions.ts';

describe('Revisions and versions', testRevisions);
describe('Reading the past', testReadingPast);
describe('Deleting', testDeleting);
describe('Compaction', testCompaction);
describe('Reading the changes', testReadingChanges);
