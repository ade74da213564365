import { countNoun } from '../../exercises/words.ts';
import { sum } from '../sum.ts';
import type { FileFigures } from './built.ts';

/** What the screen, the Markdown page and the commands say about what was built. */
export const builtWords = {
  ends: { 'short-way': 'The short way is complete', course: 'Your cluster is complete' },
  endTitles: { 'short-way': 'The end of the short way', course: 'The end of the course' },
  pageTitle: 'My Kubernetes cluster',
  written: (who: 'I' | 'You', parts: number, files: readonly FileFigures[]) =>
    `${who} wrote ${countNoun(parts, 'part')} of a Kubernetes cluster in TypeScript${totalsText(files)}.`,
  references: (count: number) =>
    count === 1
      ? 'The other part is a reference solution of the course.'
      : `The other ${count} parts are reference solutions of the course.`,
  frame: 'The course supplies the tests, and the code that joins the parts.',
  runIt: 'The cluster runs on one computer, and the real `kubectl` drives it:',
  nothing: 'You have not built a part of your cluster yet.',
  saved: (path: string) => `Saved: ${path}`,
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
