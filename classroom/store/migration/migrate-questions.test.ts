import { expect, it } from 'vitest';
import { type Question, toStoredQuestions } from '../questions.ts';
import { addBases } from './migrate-questions.ts';

const fields = { learners: ['1'], exercises: ['etcd/lease'], remedy: '' };
const howShould =
  'How should the column "Note" be interpreted? The answer could change these grades:';
const whichAttempt =
  'Which attempt of Ada (1) counts? They differ in etcd/lease, and the course cannot tell which is the newest:';

it.each<[Question['about'], string, string[] | null]>([
  [
    'owner',
    'Is "More/ada.zip" another upload from Ada (1)? It differs from "1.zip".',
    ['More', 'ada.zip'],
  ],
  [
    'owner',
    'Is "ada (1).zip" another upload of Ada (1)? It differs from "1.zip".',
    ['ada (1).zip'],
  ],
  ['owner', `Whose work is "old"? It isn't matched to anyone, and these students…`, ['old']],
  ['owner', 'Where is the work of Ada (1)? The worksheet shows an upload…', []],
  [
    'attempt',
    `${whichAttempt} 1 is "a, an earlier commit", 2 is "b, from another download", 3 is "c/"d".zip".`,
    ['commit:a', 'kept:b', 'c/"d".zip'],
  ],
  [
    'unread',
    `${howShould} Ada (1) has "ill, 2 days" and no work, Ben (2) has "3" struck through.`,
    ['ill, 2 days', '3'],
  ],
  ['unread', `${howShould} Ada (1) has "2" and 3 more.`, null],
  ['unread', `${howShould} Ada (1) has no result for =A1.`, null],
])('finds what an older question about the %s was based on: %s', (about, text, basis) => {
  expect(addBases([{ ...fields, about, text }])[0]!.basis).toEqual(basis);
});

it("never reads the text of a question that today's version stored", () => {
  const question = { ...fields, about: 'owner', text: 'Is "a" another upload from Ada?' } as const;
  expect(addBases(toStoredQuestions([question], [], 0))[0]!.basis).toEqual([]);
});

it('keeps an answer when its question is reworded, but not when the attempts change', () => {
  const old = { ...fields, about: 'attempt', text: `${whichAttempt} 1 is "a", 2 is "b".` } as const;
  const stored = addBases([old]).map((one) => ({ ...one, since: 1 }));
  const ask = (basis: string[]) => toStoredQuestions([{ ...old, basis, text: '?' }], stored, 5);
  expect(ask(['a', 'b'])[0]!.since).toBe(1);
  expect(ask(['a', 'b', 'c'])[0]!.since).toBe(5);
});
