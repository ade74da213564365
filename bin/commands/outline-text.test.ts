import { expect, it } from 'vitest';
import { plainPaint } from '../../grader/index.ts';
import { markLessonRead } from '../../learner/progress/progress-state.ts';
import { fixtureOutline } from '../tui/fixture/outline.ts';
import { passAll, stars } from '../tui/fixture/passes.ts';
import { begunProgress } from '../tui/fixture/ports.ts';
import { outlineText } from './outline-text.ts';

it('the short list has only the core path, and says how to see the rest', () => {
  const text = outlineText(fixtureOutline, begunProgress, false, plainPaint);
  expect(text).toContain('etcd/watch');
  expect(text).not.toContain('etcd/lease');
  expect(text).toContain('npx course list --all');
});

it('after the last ★ the end is next, until something else is begun', () => {
  const atEnd = passAll(stars, stars.at(-1)!);
  const due = outlineText(fixtureOutline, atEnd, true, plainPaint);
  expect(due).toContain('Next: The end of the core path.');
  expect(due).not.toContain('<- next');
  const goneOn = { ...atEnd, current: { kind: 'lesson', id: 'etcd/leases' } } as const;
  const later = outlineText(fixtureOutline, goneOn, true, plainPaint);
  expect(later).toContain('<- next');
  expect(later).not.toContain('The end of');
});

it('the time counts the way that the learner is on', () => {
  const offTheWay = markLessonRead(begunProgress, 'etcd/leases', 0);
  expect(outlineText(fixtureOutline, begunProgress, true, plainPaint)).toContain(
    'Core path: 2 of 5 built, about 2 h 20 left.',
  );
  expect(outlineText(fixtureOutline, offTheWay, true, plainPaint)).toMatch(
    /Full course: 3 of 24 built, about \d\d h left\./,
  );
});
