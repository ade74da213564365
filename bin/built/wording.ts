import { sum } from '../../platform/index.ts';
import { countNoun } from '../../text/words.ts';
import type { FileFigures } from './built.ts';

/** What the screen, the Markdown page and the commands say about what was built. */
export const builtWords = {
  ends: { 'short-way': 'The core path is complete', course: 'Your cluster is complete' },
  endTitles: { 'short-way': 'The end of the core path', course: 'The end of the course' },
  pageTitle: 'My Kubernetes cluster',
  written: (who: 'I' | 'You', parts: number, files: readonly FileFigures[]) =>
    `${who} wrote ${countNoun(parts, 'component')} of a Kubernetes cluster in TypeScript${totalsText(files)}.`,
  references: (count: number) =>
    count === 1
      ? "The other component is the course's reference solution."
      : `The other ${count} components are the course's reference solutions.`,
  frame: 'The course provides the tests and the code that connects the components.',
  runIt: 'The cluster runs on a single machine and works with the real `kubectl`:',
  nothing: "You haven't built any of your cluster's components yet.",
  saved: (path: string) => `Saved ${path}`,
  savedHere: (name: string) => `Saved as ${name} in your workspace.`,
  lines: ({ lines }: FileFigures) => (lines === null ? 'missing' : countNoun(lines, 'line')),
  tests: ({ tests }: FileFigures) => {
    if (!tests) return 'passed earlier';
    const all = countNoun(tests.all, 'test');
    return tests.passed === tests.all ? all : `${tests.passed} of ${all}`;
  },
} as const;

/** A total is only told if it is known for each file. */
function totalsText(files: readonly FileFigures[]): string {
  if (files.length === 0) return '';
  const lines = countNoun(sum(files.map((file) => file.lines ?? 0)), 'line');
  if (files.some(({ tests }) => !tests)) return `: ${lines}`;
  const passed = sum(files.map(({ tests }) => tests!.passed));
  return `: ${lines} that pass ${countNoun(passed, 'test')}`;
}
