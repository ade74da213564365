import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { createCleanEnvironment } from '../../support/clean-environment.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { measureContrast } from '../../support/measure-contrast.ts';
import { readNextChunk } from '../../support/read-next-chunk.ts';
import { saveHomeSelection } from './save-home-selection.ts';

const query = '\u001b]11;?';
const white = '#ffffff';
const black = '#000000';

function formatReply(hex: string): string {
  return `\u001b]11;rgb:${hex.slice(1).match(/../g)!.join('/')}\u001b\\\u001b[?62c`;
}

/** Runs the course in a pseudo-terminal. Unlike tmux, it leaves the replies to the test. */
function start(args: string, env: Record<string, string> = {}) {
  const cwd = createTempDir('course-background-');
  course(cwd, ['init']);
  saveHomeSelection(cwd, 'course/the-whole');
  const line = `stty cols 80 rows 24; '${process.execPath}' '${builtFile('course.js')}' ${args}; echo "ended with $?"; read -r rest; echo "shell read [$rest]"`;
  const child = spawn(
    'script',
    process.platform === 'darwin'
      ? ['-q', '/dev/null', 'sh', '-c', line]
      : ['-qefc', line, '/dev/null'],
    { cwd, env: createCleanEnvironment({ TERM: 'xterm-256color', LANG: 'C.UTF-8', ...env }) },
  );
  onTestFinished(() => void child.kill());
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    output += text;
  });
  const send = (text: string): void => void child.stdin.write(text);
  const waitFor = async (text: string): Promise<void> => {
    while (!output.includes(text)) await readNextChunk(child.stdout);
  };
  return {
    send,
    waitFor,
    /** Returns the latest version of each row that the UI has drawn. */
    screen(): string {
      const rows = output.matchAll(/\[(\d+);1H(.*?)(?=.\[\d+;1H|.\[\?2026l)/g);
      return [...new Map([...rows].map(([, row, text]) => [row, text])).values()].join('\n');
    },
    /** Waits for the exit, checks that no reply was echoed or left over, and returns the output. */
    async finish(): Promise<string> {
      await waitFor('ended with');
      send('\n');
      await once(child, 'close');
      expect(output).toContain('shell read []');
      expect(output).not.toContain('rgb:');
      return output;
    },
  };
}

it.each([white, black])('adapts to a terminal that reports %s at once', async (hex) => {
  const terminal = start('launch');
  await terminal.waitFor(query);
  const neutral = terminal.screen();
  terminal.send(formatReply(hex));
  await expect.poll(terminal.screen).not.toBe(neutral);
  await expect.poll(() => measureContrast(terminal.screen(), hex)).toBeGreaterThan(4.5);
  terminal.send('q');
  await terminal.finish();
});

it('adapts to a late reply that arrives in pieces during a search', async () => {
  const terminal = start('launch');
  await terminal.waitFor(query);
  terminal.send(`/zeb${formatReply(white).slice(0, 12)}`);
  await terminal.waitFor('zeb');
  terminal.send(`${formatReply(white).slice(12)}ra`);
  await terminal.waitFor('zebra');
  await expect.poll(() => measureContrast(terminal.screen(), white)).toBeGreaterThan(4.5);
  terminal.send('\u0003');
  await terminal.finish();
});

it('is readable on white and black, and obeys typed-ahead keys and Esc, without a reply', async () => {
  const terminal = start('launch');
  terminal.send('/zebra');
  await expect.poll(terminal.screen).toContain('zebra');
  terminal.send('\u001b');
  await expect.poll(terminal.screen).not.toContain('zebra');
  for (const hex of [white, black])
    expect(measureContrast(terminal.screen(), hex)).toBeGreaterThan(3.5);
  terminal.send('q');
  expect(await terminal.finish()).toContain('ended with 0');
});

it("doesn't ask when the user has chosen a theme", async () => {
  const terminal = start('launch', { COURSE_THEME: 'light' });
  terminal.send('q');
  expect(await terminal.finish()).not.toContain(query);
});

it.each(['list', 'read etcd/revisions', 'grade etcd/mvcc-store'])(
  '%s is readable on white and black without asking, and follows COURSE_THEME',
  async (args) => {
    const output = await start(args).finish();
    expect(output).not.toContain(query);
    for (const hex of [white, black]) expect(measureContrast(output, hex)).toBeGreaterThan(3.5);
    const light = await start(args, { COURSE_THEME: 'light' }).finish();
    expect(measureContrast(light, white)).toBeGreaterThan(4.5);
  },
);
