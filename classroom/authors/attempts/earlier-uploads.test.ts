import { expect, it } from 'vitest';
import type { Authorship } from '../../store/authorship.ts';
import type { UploadRecord } from '../../uploads/times/upload-record.ts';
import { createContents } from '../../uploads/unpacking/ingest-attempt.ts';
import type { LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';
import { mergeEarlierUploads } from './earlier-uploads.ts';
import { getUploadKey } from './upload-history.ts';

const entry = ['etcd/watch.ts', 'a'] as const;
const helper = ['dist/heap.ts', 'b'] as const;

it.each<[string, Partial<UploadRecord>, boolean]>([
  ['an older version overlooked the helper', { files: [entry] }, true],
  ['it was regraded since', { files: [entry, helper], recordedScores: [] }, true],
  ['the student added the helper later', { files: [entry], recordedScores: [] }, false],
])('decides whether an upload is the known one if %s', async (_, stored, isKnown) => {
  const contents = {
    ...createContents('', new Map([entry, helper])),
    imported: new Set([helper[0]]),
  };
  expect(await isKnownUpload(contents, [entry], stored)).toBe(isKnown);
});

it.each([
  ['b', true],
  ['changed', false],
])(
  'recognizes an upload whose paths were decoded differently, with the hash "%s"',
  async (hash, isKnown) => {
    const files = [entry, ['Lösung/heap.ts', 'b'] as const];
    const contents = createContents('', new Map([entry, ['L”sung/heap.ts', hash]]));
    expect(await isKnownUpload(contents, files, { files })).toBe(isKnown);
  },
);

/** `keyFiles` are the files that the stored upload's key was computed from. */
async function isKnownUpload(
  contents: LoadedAttempt['contents'],
  keyFiles: UploadRecord['files'],
  stored: Partial<UploadRecord>,
): Promise<boolean> {
  const key = getUploadKey({
    evidence: {},
    contents: createContents('', new Map(keyFiles)),
  } as LoadedAttempt);
  const learner = {
    person: { id: 'ada', group: '' },
    attempts: [{ name: 'ada.zip', contents, evidence: {} }],
  } as unknown as LearnerSubmissions;
  const learners = [
    {
      version: 1 as const,
      id: 'ada',
      uploads: [
        {
          ...stored,
          id: 'first',
          key,
          name: 'ada.zip',
          tree: 'gone',
          evidence: {},
        } as UploadRecord,
      ],
    },
  ];
  const authors = [{ id: 'first', authors: ['ada'], senders: ['ada'] } as unknown as Authorship];
  const history = { learners, additions: [], additionLog: [], trees: '' };
  const [merged] = await mergeEarlierUploads(
    { learners: [learner], authors },
    { dueMs: null, exercises: [] },
    { history, catalog: [] },
  );
  return merged!.attempts[0]!.key === key;
}
