import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const rule = (path: string, pathType: string, name: string) => ({
  path,
  pathType,
  backend: { service: { name, port: { number: 8080 } } },
});

const setLines =
  (...lines: readonly object[]): GoalAttempt =>
  (cluster) => {
    const paths = [...lines, rule('/tickets', 'Prefix', 'tickets')];
    return cluster.patch('ingresses', 'tram', {
      spec: { rules: [{ host: 'tram.localhost', http: { paths } }] },
    });
  };

export const solution = setLines(rule('/lines', 'Prefix', 'timetable'));

/** Only the line of the example gets its page. */
export const nearMiss = setLines(
  rule('/lines', 'Exact', 'timetable'),
  rule('/lines/4', 'Exact', 'timetable'),
);
