import { sum } from '../../platform/index.ts';
import { joinSentences, joinWithAnd, plural, t } from '../../text/messages.ts';
import type { BuiltSummary, FileStats } from './built.ts';

/**
 * The text about what the learner has built, shared by a front end, the Markdown page and the
 * commands.
 */
export const builtWords = {
  get endings() {
    return {
      'moved-on': t("You've reached the end of the core path"),
      'short-way': t('The core path is complete'),
      course: t('Your cluster is complete'),
    };
  },
  tasks: () => t('Hands-on tasks'),
  written: describeAuthorship,
  provided: describeProvided,
  get nothingBuilt() {
    return t("You haven't built any of your cluster's components yet.");
  },
  saved: (path: string) => t('Saved {path}', { path }),
  lines: ({ lines }: FileStats) => (lines === null ? t('file::missing') : formatLineCount(lines)),
  tests: ({ tests }: FileStats) => {
    if (!tests) return t('passed earlier');
    const { passed, total } = tests;
    return passed === total
      ? plural('{count} test', '{count} tests', total)
      : plural('{passed} of {count} test', '{passed} of {count} tests', total, { passed });
  },
} as const;

function describeAuthorship(who: 'I' | 'You', parts: number, files: readonly FileStats[]): string {
  const summary =
    who === 'I'
      ? plural(
          'I wrote {count} component of a Kubernetes cluster in TypeScript',
          'I wrote {count} components of a Kubernetes cluster in TypeScript',
          parts,
        )
      : plural(
          'You wrote {count} component of a Kubernetes cluster in TypeScript',
          'You wrote {count} components of a Kubernetes cluster in TypeScript',
          parts,
        );
  if (files.length === 0) return t('{summary}.', { summary });
  return t('{summary}: {totals}.', { summary, totals: formatTotals(files) });
}

/**
 * Says what the learner can't take credit for: files that the cluster doesn't run, the reference
 * solutions that it still uses, and the course's own code. `parts` has the ids of the exercises that
 * it runs.
 */
function describeProvided({ passed, remaining }: BuiltSummary, parts: readonly string[]): string {
  const unused = passed.filter(({ id }) => !parts.includes(id)).map(({ file }) => file);
  const referenceCount = remaining.filter((id) => parts.includes(id)).length;
  return joinSentences([
    unused.length > 0
      ? t("The live cluster doesn't run {files}.", { files: joinWithAnd(unused) })
      : '',
    referenceCount > 0
      ? plural(
          "The other component is the course's reference solution.",
          "The other {count} components are the course's reference solutions.",
          referenceCount,
        )
      : '',
    t('The course provides the stubs, the tests and the code that connects the components.'),
  ]);
}

/** Formats the line and test totals. Omits the test total unless every file has a verdict. */
function formatTotals(files: readonly FileStats[]): string {
  const lines = formatLineCount(sum(files.map((file) => file.lines ?? 0)));
  if (files.some(({ tests }) => !tests)) return lines;
  const passed = sum(files.map(({ tests }) => tests!.passed));
  return plural('{lines} that pass {count} test', '{lines} that pass {count} tests', passed, {
    lines,
  });
}

function formatLineCount(count: number): string {
  return plural('{count} added line', '{count} added lines', count);
}
