import { expect, it } from 'vitest';
import { parseMarkdown } from '../../content/typeset/parse.ts';
import { markPredictions, type SectionPart } from './sections.ts';

const transcript: SectionPart = {
  kind: 'try',
  steps: [{ command: 'kubectl get pods', shows: ['No resources found'] }],
};
const setup: SectionPart = { kind: 'try', steps: [{ command: 'kubectl run a', shows: [] }] };

/** Returns whether each transcript is a prediction. Strings are Markdown. */
function findPredictions(...parts: (string | SectionPart)[]): boolean[] {
  return markPredictions(
    parts.flatMap((part): SectionPart[] =>
      typeof part === 'string' ? parseMarkdown(part) : [part],
    ),
  ).flatMap((part) => ('steps' in part ? [part.kind === 'prediction'] : []));
}

it.each([
  ['How many Pods are left?', true],
  ['Is **`a`** still there? Try it:', true],
  ['还剩几个 Pod？', true],
  ['Now clean up:', false],
  ['Request `/pods?watch=1`:', false],
  ['Why? Because.\n\nNow list them:', false],
  ['## What is left?', false],
])('%j introduces a prediction: %s', (intro, expected) => {
  expect(findPredictions(intro, transcript)).toEqual([expected]);
});

it('a question is answered by the first transcript that has output', () => {
  expect(findPredictions('How many?', setup, 'Wait.', transcript, 'Again:', transcript)).toEqual([
    false,
    true,
    false,
  ]);
});
