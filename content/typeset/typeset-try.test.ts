import { expect, it } from 'vitest';
import { plainText } from '../../text/line.ts';
import type { Setting } from './setting.ts';
import { typesetTry } from './typeset-try.ts';

/** Below the caption. */
function rowsOf(steps: Parameters<typeof typesetTry>[0], setting: Setting = { width: 76 }) {
  const cd = () => 'cd ~/my-cluster';
  const [caption, shell, ...rows] = typesetTry(steps, { ...setting, cd }).map(plainText);
  expect(caption).toBe('Try it on your cluster. The first command opens a cluster shell.');
  expect(shell?.trim()).toBe('$ cd ~/my-cluster && npx course cluster shell');
  return rows;
}

const steps = [
  { command: 'kubectl get pods', shows: ['NAME    READY', 'web-…   1/1'] },
  { command: 'kubectl delete pod web', shows: [] },
];

it('shows each command with its output, and how to get a shell for them', () => {
  expect(rowsOf(steps)).toEqual([
    '$ kubectl get pods',
    '│ NAME    READY',
    '│ web-…   1/1',
    '$ kubectl delete pod web',
  ]);
});

it('in print a command keeps its row, however long it is', () => {
  const command = `kubectl get ${'pods '.repeat(20)}-A`;
  expect(rowsOf([{ command, shows: ['NAME'] }], { width: 76, printed: true })).toEqual([
    `    $ ${command}`,
    '    NAME',
  ]);
});

it('what a watch in the background shows stands below the command that it reports on', () => {
  const watch = {
    command: 'kubectl get pods --watch &',
    shows: ['web   Running', 'web   Deleted'],
  };
  expect(rowsOf([watch, steps[1]!])).toEqual([
    '$ kubectl get pods --watch &',
    '$ kubectl delete pod web',
    '│ web   Running',
    '│ web   Deleted',
  ]);
});

it('a word that is wider than the screen is seen whole', () => {
  const rows = rowsOf([{ command: `kubectl get ${'x'.repeat(100)}`, shows: [] }]);
  expect(rows.join('').match(/x/g)).toHaveLength(100);
  expect(Math.max(...rows.map((row) => row.length))).toBeLessThanOrEqual(76);
});
