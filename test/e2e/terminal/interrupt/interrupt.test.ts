import { spawnSync } from 'node:child_process';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { isAbandoned } from '../../../../cluster/daemon/is-abandoned.ts';
import { isAlive } from '../../../../cluster/daemon/is-alive.ts';
import { findCluster } from '../../../../cluster/daemon/running-cluster.ts';
import { stopCluster } from '../../../../cluster/daemon/stop-cluster.ts';
import { getThrowawayRoot } from '../../../../cluster/daemon/throwaway-info.ts';
import { builtFile } from '../../../../grader/bundle/built-file.ts';
import { listDescendants } from '../../../../grader/sandbox/process-tree.ts';
import { quoteShellArg } from '../../../../platform/index.ts';
import { nightlyUnless } from '../../../support/nightly.ts';
import { hasTmux, openShell, type Terminal } from '../../../support/tmux.ts';
import { hasSandbox, type Row, rows } from './commands.ts';
import { TestHome } from './test-home.ts';

const cliPath = process.env.COURSE_PROGRAM ?? builtFile('course.js');
const timeout = 90_000;

const ways = {
  'Ctrl+C': (terminal: Terminal) => terminal.send('C-c'),
  'Ctrl+D': (terminal: Terminal) => terminal.send('C-d'),
  SIGTERM: (_: Terminal, pid: number) => spawnSync('kill', ['-TERM', String(pid)]),
  'closing the terminal': (terminal: Terminal) => terminal.close(),
  'kill -9': (_: Terminal, pid: number) => spawnSync('kill', ['-KILL', String(pid)]),
};
type Way = keyof typeof ways;

/** The ways other than Ctrl+C run nightly, except for these commands. */
const sample = ['quiz etcd/revisions', 'hand-in --out work.zip', 'cluster check --references'];

function listWays({ isPrompt, leaveWith }: Row): Way[] {
  const all = Object.keys(ways) as Way[];
  // Nothing can end the user's editor or shell once we've been killed.
  return all.filter((way) => (way !== 'Ctrl+D' || isPrompt) && (way !== 'kill -9' || !leaveWith));
}

/** Runs the command from a script that survives it, and records how it ended. */
async function start(home: TestHome, { command }: Row): Promise<Terminal> {
  const env = Object.entries(home.env).map(([name, value]) => `${name}=${quoteShellArg(value)}`);
  const program = [process.execPath, cliPath].map(quoteShellArg).join(' ');
  const script = `trap : INT HUP
export ${env.join(' ')}
stty -g > modes-before
sh -c 'echo $$ > pid; exec "$@"' sh ${program} ${command}
code=$?
stty -g > modes-after
echo $code > code
`;
  home.write('run', script);
  const terminal = openShell(80, 200, home.dir);
  onTestFinished(terminal.close);
  await terminal.waitFor('shell>');
  terminal.send('sh run', 'Enter');
  await expect.poll(() => home.read('pid')).toBeTruthy();
  return terminal;
}

for (const way of Object.keys(ways) as Way[]) {
  const table = rows
    .filter((row) => listWays(row).includes(way))
    .map((row) => [row.command, row] as const);
  describe.runIf(hasTmux()).each(table)('%s', (_, row) => {
    const options = nightlyUnless(
      (way === 'Ctrl+C' && !row.isNightly) || sample.includes(row.command),
    );
    it(`leaves no stack trace or stray process after ${way}`, options, async ({ skip }) => {
      skip(row.canRun?.() === false);
      const home = new TestHome();
      await row.setUp?.(home);
      const terminal = await start(home, row);
      const pid = Number(home.read('pid'));
      const { when = hasSandbox } = row;
      if (typeof when !== 'function') await terminal.waitFor(when);
      else await expect.poll(() => when(home, pid) || !isAlive(pid), { timeout }).toBe(true);
      const children = listDescendants(pid);

      ways[way](terminal, pid);
      if (row.leaveWith && way === 'Ctrl+C') {
        await terminal.waitFor('^C');
        terminal.send(row.leaveWith, 'Enter');
      }
      await expect.poll(() => home.read('code'), { timeout }).toBeTruthy();

      const code = Number(home.read('code'));
      const screen = way === 'closing the terminal' ? '' : terminal.screen();
      expect(screen).not.toMatch(/Internal error|Usage: |^error: |^\s+at .*:\d+/m);
      if (row.code !== undefined && way.startsWith('Ctrl')) expect(code, screen).toBe(row.code);
      else expect([row.code, 0, 1, 129, 130, 137, 143], screen).toContain(code);
      if (way !== 'kill -9') {
        if (screen) expect(home.read('modes-after')).toBe(home.read('modes-before'));
        await vi.waitFor(() => row.check?.(home), { timeout });
      }
      // `up` may finish before it can be cancelled, and a killed one can't take the start back.
      const mayBeUp = row.command === 'cluster up' && [0, 129, 137].includes(code);
      await expect
        .poll(async () => {
          const root = mayBeUp ? home.workspace : home.clusterRoot;
          if (root) await stopCluster(root);
          return [...children.filter(isAlive), ...home.listProcesses()];
        })
        .toEqual([]);
      // After `kill -9`, only a running temporary cluster can still remove its files.
      if (way !== 'kill -9' || row.when === ' checks') expect(home.listTempFiles()).toEqual([]);
    });
  });
}

it('keeps the cluster of a goal that is meant to outlive its command', async () => {
  const home = new TestHome();
  home.course('cluster goal town-hall --no-wait');
  const root = getThrowawayRoot(home.workspace);
  expect(isAbandoned(root)).toBe(false);
  expect(await findCluster(root)).toMatchObject({ goal: 'town-hall' });
});
