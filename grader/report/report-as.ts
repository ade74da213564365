import { toExercismResults } from './exercism.ts';
import { githubAnnotations } from './github.ts';
import type { Graded } from './graded.ts';
import { gradescopeResults } from './gradescope.ts';
import { junitXml } from './junit.ts';
import { linesReport } from './lines.ts';
import type { Reporter } from './reporters.ts';
import { resultsJson } from './results-json.ts';
import { textReport } from './text.ts';

/** Graded exercises in the form that some other system reads. Exercism's form holds one exercise: the first. `root` is where the workspace lies in the repository. */
export function reportAs(reporter: Reporter, graded: readonly Graded[], root = ''): string {
  switch (reporter) {
    case 'text':
      return graded.map(({ exercise, record }) => textReport(record, exercise)).join('\n');
    case 'json':
      return resultsJson(
        graded.map(({ record }) => record),
        2,
      );
    case 'lines':
      return graded.map(({ record }) => linesReport(record)).join('');
    case 'junit':
      return junitXml([{ name: '', graded }]);
    case 'gradescope':
      return pretty(gradescopeResults(graded));
    case 'exercism':
      return pretty(toExercismResults(graded[0]!));
    case 'github':
      return githubAnnotations(graded, root);
  }
}

function pretty(value: object): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
