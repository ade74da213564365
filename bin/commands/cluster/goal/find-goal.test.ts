import { expect, it } from 'vitest';
import { readGoals } from '../../../../cluster/index.ts';
import { selectTopic } from '../../../../content/index.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { findGoal, listGoalArguments } from './find-goal.ts';

const goals = readGoals(courseRoot).filter(({ kind }) => kind !== 'outage');

it.each([
  ['rbac', 'archive cloakroom inspector kitchen notary'],
  ['GPU', 'arcade darkroom film-lab'],
  ['taint', 'weather-station'],
  ['node affinity', 'sawmill'],
  ['dra', 'arcade darkroom film-lab'],
  ['network-policies', 'airport bank embassy mall railway telegraph'],
  ['netw', 'airport bank embassy mall railway telegraph'],
  ['ingresses', 'jeweller mall tram'],
  ['PodDisruptionBudgets', 'hospital market'],
  ['r', ''],
  ['', ''],
])('the topic "%s" finds: %s', (query, names) => {
  const found = selectTopic(goals, query).map(({ name }) => name);
  expect(found.sort().join(' ')).toBe(names);
});

it('accepts everything that completion offers, and no topic hides a goal', () => {
  const words = listGoalArguments(goals);
  expect(words).toEqual(expect.arrayContaining(['bakery', 'rbac', 'dns']));
  expect(words.flatMap((word) => findGoal(goals, word) ?? [])).toEqual(goals);
});

it('rejects a topic where a goal is needed, and suggests a topic for a typo', () => {
  expect(() => findGoal(goals, 'rbac', { check: true })).toThrow('is a topic, not a goal');
  expect(() => findGoal(goals, 'RBCA')).toThrow(
    expect.objectContaining({ fix: expect.stringContaining('Did you mean rbac?') }),
  );
});
