import { expect, it } from 'vitest';
import { plainPaint } from '../../grader/index.ts';
import { markLessonRead } from '../learner/progress/progress-state.ts';
import { fixtureOutline } from '../tui/fixture/outline.ts';
import { begunProgress } from '../tui/fixture/ports.ts';
import { outlineText } from './outline-text.ts';

it('the short list has only the short way, and says how to see the rest', () => {
  const text = outlineText(fixtureOutline, begunProgress, false, plainPaint);
  expect(text).toContain('etcd/watch');
  expect(text).not.toContain('etcd/lease');
  expect(text).toContain('npx course list --all');
});

it('the time counts the way that the learner is on', () => {
  const offTheWay = markLessonRead(begunProgress, 'etcd/leases', 0);
  expect(outlineText(fixtureOutline, begunProgress, true, plainPaint)).toContain(
    'Short way: 2 of 5 built, about 2 h 20 left.',
  );
  expect(outlineText(fixtureOutline, offTheWay, true, plainPaint)).toMatch(
    /Whole course: 3 of 24 built, about \d\d h left\./,
  );
});
