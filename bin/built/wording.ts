import { sum } from '../../platform/index.ts';
import { pluralize } from '../../text/words.ts';
import type { FileStats } from './built.ts';

/**
 * The text about what the learner has built, shared by the terminal UI, the Markdown page and the
 * commands.
 */
export const builtWords = {
  endings: { 'short-way': 'The core path is complete', course: 'Your cluster is complete' },
  endingTitles: { 'short-way': 'The end of the core path', course: 'The end of the course' },
  pageTitle: 'My Kubernetes cluster',
  written: (who: 'I' | 'You', parts: number, files: readonly FileStats[]) =>
    `${who} wrote ${pluralize(parts, 'component')} of a Kubernetes cluster in TypeScript${formatTotals(files)}.`,
  references: (count: number) =>
    count === 1
      ? "The other component is the course's reference solution."
      : `The other ${count} components are the course's reference solutions.`,
  providedByCourse: 'The course provides the tests and the code that connects the components.',
  howToRun: 'The cluster runs on a single machine and works with the real `kubectl`:',
  nothingBuilt: "You haven't built any of your cluster's components yet.",
  saved: (path: string) => `Saved ${path}`,
  savedInWorkspace: (name: string) => `Saved as ${name} in your workspace.`,
  lines: ({ lines }: FileStats) => (lines === null ? 'missing' : pluralize(lines, 'line')),
  tests: ({ tests }: FileStats) => {
    if (!tests) return 'passed earlier';
    const total = pluralize(tests.total, 'test');
    return tests.passed === tests.total ? total : `${tests.passed} of ${total}`;
  },
} as const;

/** Formats the line and test totals. Omits the test total unless every file has a verdict. */
function formatTotals(files: readonly FileStats[]): string {
  if (files.length === 0) return '';
  const lines = pluralize(sum(files.map((file) => file.lines ?? 0)), 'line');
  if (files.some(({ tests }) => !tests)) return `: ${lines}`;
  const passed = sum(files.map(({ tests }) => tests!.passed));
  return `: ${lines} that pass ${pluralize(passed, 'test')}`;
}
