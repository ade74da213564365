import { expect, it } from 'vitest';
import { wrapOutput } from './wrap-output.ts';

it("indents continuation lines and doesn't break a long name", () => {
  const text =
    'web-1 finds no node: 3 Insufficient cpu.\nSee /home/ada/clusters/kind.kubeconfig\nweb-2 goes to node-abc';
  expect(wrapOutput(text, 22, '  ').split('\n')).toEqual([
    'web-1 finds no node:',
    '  3 Insufficient cpu.',
    'See',
    '  /home/ada/clusters/kind.kubeconfig',
    'web-2 goes to node-abc',
  ]);
});

it('wraps a long command so that it can still be pasted into a shell', () => {
  const command = "  kubectl --kubeconfig 'it'\\''s my file' create namespace course";
  expect(wrapOutput(command, 30).split('\n')).toEqual([
    '  kubectl --kubeconfig \\',
    "    'it'\\''s my file' create \\",
    '    namespace course',
  ]);
});
