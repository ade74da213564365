import { toExercismResults } from './exercism.ts';
import { formatGithubAnnotations } from './github.ts';
import type { GradedExercise } from './graded-exercise.ts';
import { toGradescopeResults } from './gradescope.ts';
import { formatJunitXml } from './junit.ts';
import { formatLinesReport } from './lines.ts';
import type { Reporter } from './reporters.ts';
import { formatResultsJson } from './results-json.ts';
import { formatTextReport } from './text.ts';

/**
 * Formats graded exercises with the chosen reporter. Exercism's format only holds the first
 * exercise. `root` is the workspace's path in the repository.
 */
export function formatReport(
  reporter: Reporter,
  graded: readonly GradedExercise[],
  root = '',
): string {
  switch (reporter) {
    case 'text':
      return graded.map(({ exercise, record }) => formatTextReport(record, exercise)).join('\n');
    case 'json':
      return formatResultsJson(
        graded.map(({ record }) => record),
        2,
      );
    case 'lines':
      return graded.map(({ record }) => formatLinesReport(record)).join('');
    case 'junit':
      return formatJunitXml([{ name: '', graded }]);
    case 'gradescope':
      return toPrettyJson(toGradescopeResults(graded));
    case 'exercism':
      return toPrettyJson(toExercismResults(graded[0]!));
    case 'github':
      return formatGithubAnnotations(graded, root);
  }
}

function toPrettyJson(value: object): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
