import { expect, it } from 'vitest';
import { UsageError } from '../platform/usage-error.ts';
import { findLesson } from './find-lesson.ts';
import type { LessonHead } from './lesson.ts';

const lessons = ['etcd/revisions', 'etcd/overview', 'proxy/overview'].map(
  (id) => ({ id }) as LessonHead,
);

function getErrorText(id: string, candidates = lessons): string {
  try {
    findLesson(candidates, id);
  } catch (error) {
    if (error instanceof UsageError) return `${error.message} ${error.fix}`;
  }
  return 'nothing was thrown';
}

it('finds a lesson by ID or by an unambiguous name', () => {
  expect(findLesson(lessons, 'proxy/overview').id).toBe('proxy/overview');
  expect(findLesson(lessons, 'revisions').id).toBe('etcd/revisions');
});

it('lists the candidates for an ambiguous name', () => {
  expect(getErrorText('overview')).toBe(
    '"overview" matches 2 lessons. Specify one: etcd/overview or proxy/overview.',
  );
});

it('suggests the closest ID for an unknown lesson', () => {
  expect(getErrorText('ectd/revision')).toMatch(
    /There is no lesson "ectd\/revision". Did you mean "etcd\/revisions"/,
  );
  expect(getErrorText('revsions')).toMatch(
    /Did you mean "etcd\/revisions"\? Run `npx course list` to see them all\./,
  );
  expect(getErrorText('a', [])).toMatch(/This course has no lessons\./);
});
