// A takeaway is a lesson's summary, shown again once the learner has built what it teaches.
import type { LessonHead } from '../content/index.ts';
import { getFullPath, type Milestone, type Outline } from '../learner/index.ts';
import type { BuiltSummary } from './built/built.ts';

export function listTakeaways({ items }: Pick<Milestone, 'items'>): LessonHead[] {
  return items.flatMap((item) => (item.kind === 'lesson' ? [item.lesson] : []));
}

/** Lists the takeaways of the lessons behind the exercises that pass. */
export function listBuiltTakeaways(outline: Outline, { passed }: BuiltSummary): LessonHead[] {
  return listTakeaways({ items: getFullPath(outline) }).filter(({ id }) =>
    passed.some(({ lesson }) => lesson === id),
  );
}
