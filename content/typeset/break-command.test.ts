import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { getCourseLessons } from '../../test/support/course-lessons.ts';
import { breakCommand } from './break-command.ts';

it('leaves a short command on one line', () => {
  expect(breakCommand('kubectl get pods', 16)).toEqual(['kubectl get pods']);
});

it('wraps a long command with backslashes, and inside quotes only after safe punctuation', () => {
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

const commands = getCourseLessons().flatMap(({ blocks }) =>
  blocks.flatMap((block) => (block.type === 'try' ? block.steps.map((step) => step.command) : [])),
);

it('keeps every lesson command valid after wrapping', () => {
  const wrapped = commands.map((command) => breakCommand(command, 74));
  expect(wrapped.filter((rows) => rows.length > 1).length).toBeGreaterThan(20);
  for (const [index, rows] of wrapped.entries()) {
    const copied = rows.join('\n');
    expect(copied.replace(/( \\)?\n +/g, ' ')).toBe(commands[index]);
    expect(Math.max(...rows.map((row) => row.length)), copied).toBeLessThanOrEqual(74);
  }
  const { status, stderr } = spawnSync('bash', ['-n'], {
    input: `${wrapped.map((rows) => rows.join('\n')).join('\n')}\n`,
  });
  expect(stderr.toString()).toBe('');
  expect(status).toBe(0);
});

it('keeps the meaning of every piped manifest at any width', () => {
  const read = (command: string): unknown =>
    parse(/(['"])(.*)\1/s.exec(command)![2]!.replaceAll('\\n', '\n'));
  const piped = commands.filter((command) => /^printf .*\| kubectl/.test(command));
  expect(piped).not.toEqual([]);
  for (const command of piped) {
    for (let width = 40; width <= 120; width += 4)
      expect(read(breakCommand(command, width).join('\n'))).toEqual(read(command));
  }
});
