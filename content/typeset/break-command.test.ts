import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { courseRoot } from '../../grader/index.ts';
import { readLessons } from '../lessons.ts';
import { breakCommand } from './break-command.ts';

it('a short command keeps its row', () => {
  expect(breakCommand('kubectl get pods', 16)).toEqual(['kubectl get pods']);
});

it('a long one goes on behind a backslash, in quotes behind a sign that allows it', () => {
  expect(breakCommand("kubectl get pods -l app=web -o name | awk '/web/ {print $1}'", 30)).toEqual([
    'kubectl get pods -l app=web \\',
    '  -o name | awk \\',
    "  '/web/ {print $1}'",
  ]);
  expect(breakCommand("kubectl patch pod web -p 'spec: {a: 1, b: 2}'", 40)).toEqual([
    "kubectl patch pod web -p 'spec: {a: 1,",
    "  b: 2}'",
  ]);
});

const commands = readLessons(courseRoot).flatMap(({ blocks }) =>
  blocks.flatMap((block) => (block.type === 'try' ? block.steps.map((step) => step.command) : [])),
);

it('every command of the lessons runs when its rows are copied together', () => {
  const broken = commands.map((command) => breakCommand(command, 74));
  expect(broken.filter((rows) => rows.length > 1).length).toBeGreaterThan(20);
  for (const [index, rows] of broken.entries()) {
    const copied = rows.join('\n');
    expect(copied.replace(/( \\)?\n +/g, ' ')).toBe(commands[index]);
    expect(Math.max(...rows.map((row) => row.length)), copied).toBeLessThanOrEqual(74);
  }
  const { status, stderr } = spawnSync('bash', ['-n'], {
    input: `${broken.map((rows) => rows.join('\n')).join('\n')}\n`,
  });
  expect(stderr.toString()).toBe('');
  expect(status).toBe(0);
});
