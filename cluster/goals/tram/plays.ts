import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const rule = (path: string, pathType: string, name: string) => ({
  path,
  pathType,
  backend: { service: { name, port: { number: 8080 } } },
});

const setTimetableRules =
  (...rules: readonly object[]): GoalAttempt =>
  (cluster) => {
    const paths = [...rules, rule('/tickets', 'Prefix', 'tickets')];
    return cluster.patch('ingresses', 'tram', {
      spec: { rules: [{ host: 'tram.localhost', http: { paths } }] },
    });
  };

export const solution = setTimetableRules(rule('/lines', 'Prefix', 'timetable'));

/** Only routes the exact path from the task's example. */
export const nearMiss = setTimetableRules(
  rule('/lines', 'Exact', 'timetable'),
  rule('/lines/4', 'Exact', 'timetable'),
);
