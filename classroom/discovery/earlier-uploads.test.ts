import { expect, it } from 'vitest';
import { createContents } from '../intake/ingest-attempt.ts';
import type { LearnerSubmissions, LoadedAttempt, StoredUpload } from './class-submissions.ts';
import { mergeEarlierUploads } from './earlier-uploads.ts';
import { getUploadKey } from './upload-history.ts';

const entry = ['etcd/watch.ts', 'a'] as const;
const helper = ['dist/heap.ts', 'b'] as const;

it.each<[string, Partial<StoredUpload>, boolean]>([
  ['an older version overlooked the helper', { files: [entry] }, true],
  ['it was regraded since', { files: [entry, helper], recordedScores: [] }, true],
  ['the student added the helper later', { files: [entry], recordedScores: [] }, false],
])('decides whether an upload is the known one if %s', (_, stored, isKnown) => {
  const key = getUploadKey({ contents: createContents('', new Map([entry])) } as LoadedAttempt);
  const contents = {
    ...createContents('', new Map([entry, helper])),
    imported: new Set([helper[0]]),
  };
  const learner = {
    person: { id: 'ada' },
    attempts: [{ contents }],
  } as unknown as LearnerSubmissions;
  const learners = [{ id: 'ada', uploads: [{ ...stored, key } as StoredUpload] }];
  const history = { learners, additions: [], additionLog: [], trees: '' };
  const [merged] = mergeEarlierUploads([learner], null, { history, catalog: [] });
  expect(merged!.attempts[0]!.key === key).toBe(isKnown);
});
