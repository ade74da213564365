import { expect, it } from 'vitest';
import { plainText } from '../../text/line.ts';
import type { TypesetOptions } from './typeset-options.ts';
import { typesetTry } from './typeset-try.ts';

/** Renders the steps, checks the caption and returns the rows below it. */
function renderSteps(
  steps: Parameters<typeof typesetTry>[0],
  options: TypesetOptions = { width: 76 },
) {
  const cd = () => 'cd ~/my-cluster';
  const [caption, shell, ...rows] = typesetTry(steps, { ...options, cd }).map(plainText);
  expect(caption).toBe('Try it on your cluster. The first command opens a cluster shell.');
  expect(shell?.trim()).toBe('$ cd ~/my-cluster && npx course cluster shell');
  return rows;
}

const steps = [
  { command: 'kubectl get pods', shows: ['NAME    READY', 'web-…   1/1'] },
  { command: 'kubectl delete pod web', shows: [] },
];

it('shows how to open a shell, then each command with its output', () => {
  expect(renderSteps(steps)).toEqual([
    '$ kubectl get pods',
    '│ NAME    READY',
    '│ web-…   1/1',
    '$ kubectl delete pod web',
  ]);
});

it('never wraps a command in printed output', () => {
  const command = `kubectl get ${'pods '.repeat(20)}-A`;
  expect(renderSteps([{ command, shows: ['NAME'] }], { width: 76, printed: true })).toEqual([
    `    $ ${command}`,
    '    NAME',
  ]);
});

it("shows a background watch's output below the command that triggers it", () => {
  const watch = {
    command: 'kubectl get pods --watch &',
    shows: ['web   Running', 'web   Deleted'],
  };
  expect(renderSteps([watch, steps[1]!])).toEqual([
    '$ kubectl get pods --watch &',
    '$ kubectl delete pod web',
    '│ web   Running',
    '│ web   Deleted',
  ]);
});

it('shows all of a word that is wider than the screen', () => {
  const rows = renderSteps([{ command: `kubectl get ${'x'.repeat(100)}`, shows: [] }]);
  expect(rows.join('').match(/x/g)).toHaveLength(100);
  expect(Math.max(...rows.map((row) => row.length))).toBeLessThanOrEqual(76);
});
