import { expect, it } from 'vitest';
import { interpolateSpans } from './interpolate-spans.ts';
import { span } from './line.ts';

it('puts each span where the message has its placeholder, and keeps unknown placeholders', () => {
  const key = span('p', 'key');
  expect(interpolateSpans('{key} drücken {typo}', { key }, 'muted')).toEqual([
    key,
    span(' drücken ', 'muted'),
    span('{typo}', 'muted'),
  ]);
});
