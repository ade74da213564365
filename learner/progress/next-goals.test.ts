import { expect, it } from 'vitest';
import { readGoals } from '../../cluster/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { listNextGoals } from './next-goals.ts';
import { noProgress } from './progress-state.ts';

const goals = readGoals(courseRoot);
const endings = goals.filter(({ checkpoint }) => checkpoint);

it.each(['en', 'zh-CN'])('suggests the goal that a debrief recommends, in %s', (language) => {
  const translated = readGoals(courseRoot, language);
  const played = translated.find(({ name }) => name === 'toy-shop');
  expect(listNextGoals(translated, noProgress, played)[0]!.name).toBe('shipyard');
});

it.each(endings)('follows $name with a goal about the same exercises or component', (ending) => {
  const next = listNextGoals(goals, noProgress, ending)[0]!;
  const related = goals.filter(
    ({ checkpoint, exercises }) =>
      !checkpoint && exercises.some((id) => ending.exercises.includes(id)),
  );
  expect(next.checkpoint).toBe(false);
  if (related.length > 0) expect(related).toContain(next);
  else expect(next.exercises.join()).toContain(ending.exercises[0]!.split('/')[0]);
});
