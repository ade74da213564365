import { expect, it } from 'vitest';
import { Vocabulary } from './vocabulary.ts';

it('corrects two typos only in a word of at least eight letters', () => {
  const vocabulary = new Vocabulary('the kubelet and the endpoint');
  expect(vocabulary.correct('kubalet')).toBe('kubelet');
  expect(vocabulary.correct('kubalot')).toBeUndefined();
  expect(vocabulary.correct('entpoynt')).toBe('endpoint');
});
