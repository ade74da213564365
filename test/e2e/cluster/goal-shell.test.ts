// Plays a goal from the terminal UI's shell, in a real terminal.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { isInstalled } from '../../../bin/commands/cluster/installed-programs.ts';
import { course } from '../../../bin/testing/course-process.ts';
import { findCluster } from '../../../cluster/index.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { findClients, newest } from '../../support/clients/find-clients.ts';
import { nightlyUnless } from '../../support/nightly.ts';
import { reportSkipped } from '../../support/report-skipped.ts';
import { hasTmux, openTerminal, type Terminal } from '../../support/tmux.ts';

const home = mkdtempSync(join(tmpdir(), 'course-goal-shell-'));
const workspace = join(home, 'my-cluster');
const run = (...args: string[]) => course(workspace, args, { HOME: home });
const clients = await findClients(newest);
vi.stubEnv('PATH', [clients && dirname(clients.kubectl), process.env.PATH].join(delimiter));
const reached = "✓ You've reached the goal. Run exit";

function has(program: string): boolean {
  if (!isInstalled(program)) reportSkipped(`${program} is not installed`);
  return isInstalled(program);
}

beforeAll(() => {
  course(home, ['init'], { HOME: home });
  writeFileSync(join(home, '.zshrc'), '');
  // Without this directory, fish parses every man page on the machine when it first starts.
  mkdirSync(join(home, '.local/share/fish/generated_completions'), { recursive: true });
  mkdirSync(join(home, '.config/fish'), { recursive: true });
  writeFileSync(
    join(home, '.config/fish/config.fish'),
    'function fish_prompt; echo two; echo "rows> "; end',
  );
  run('cluster', 'up');
});
afterAll(() => {
  run('cluster', 'goal', '--leave');
  run('cluster', 'down');
  rmSync(home, { recursive: true, force: true });
});

async function openGoalShell(shell: string): Promise<Terminal> {
  run('cluster', 'goal', 'harbor', '--no-wait');
  const command = `env -u XDG_DATA_HOME HOME=${home} SHELL=${shell} ${process.execPath} ${builtFile('course.js')} launch`;
  const terminal = openTerminal(80, 24, home, command);
  onTestFinished(terminal.close);
  for (const [expected, key] of [
    ['? keys', 'Escape'],
    ['Enter ', 'r'],
    ['Fix or build', '/'],
    ['Type a topic', 'harbor'],
    ['harbor', 'Enter'],
    ['Enter open', 'Enter'],
    ['Not yet', 's'],
  ] as const) {
    await terminal.waitFor(expected);
    terminal.send(key);
  }
  await terminal.waitFor(/^The ship.*start over\.\n.*[$#%>]\s+$/s);
  return terminal;
}

async function solveElsewhere(): Promise<void> {
  const url = '/api/v1/namespaces/harbor/configmaps/aurora';
  const headers = { 'content-type': ['application/merge-patch+json'] };
  const body = '{"metadata":{"finalizers":null}}';
  await (await findCluster(workspace))!.request({ web: { method: 'PATCH', url, headers, body } });
}

describe.runIf(hasTmux())("a goal's shell", () => {
  it.runIf(clients)('uses its namespace, survives Ctrl+C and saves success at once', async () => {
    const { kubeconfig } = (await findCluster(workspace))!;
    const before = readFileSync(kubeconfig, 'utf8');
    const terminal = await openGoalShell('bash');
    expect(terminal.screen()).not.toContain('web');
    // Ctrl+C also reaches the UI while the shell is starting.
    process.kill(terminal.children()[0]!, 'SIGINT');
    terminal.send('kubectl config set-credentials nora --token=secret; exit', 'Enter');
    await terminal.waitFor('s shell');
    terminal.send('s');
    await terminal.waitFor('h for a hint');
    terminal.send('pwd; kubectl config get-users; kubectl -n default get service -o name', 'Enter');
    await terminal.waitFor(/my-cluster\n.*nora.*service\/kubernetes/s);
    terminal.send(`kubectl patch cm aurora -p '{"metadata":{"finalizers":null}}'`, 'Enter');
    await terminal.waitFor(reached);
    terminal.close();
    expect(readFileSync(join(workspace, '.course/progress.json'), 'utf8')).toContain('reachedAt');
    expect(readFileSync(kubeconfig, 'utf8')).toBe(before);
  });

  describe.each(['bash', 'zsh', 'fish', 'sh'].filter(has))('with %s', (shell) => {
    it('announces success above a half-typed line', async () => {
      const terminal = await openGoalShell(shell);
      terminal.send(`echo ${'x'.repeat(90)} half`);
      await terminal.waitFor('half');
      await solveElsewhere();
      await terminal.waitFor(/reached the goal.*echo.*half/s);
      terminal.send('way', 'Enter');
      expect(await terminal.waitFor(/halfway.*halfway/s)).toContain(reached);
      terminal.send('exit', 'Enter');
      await terminal.waitFor('What happened');
    });

    it(
      'waits for a running program before it announces success',
      nightlyUnless(shell === 'bash'),
      async () => {
        const terminal = await openGoalShell(shell);
        terminal.send(`sh -c 'expr 6000 + 1; cat'`, 'Enter');
        const before = await terminal.waitFor('6001');
        await solveElsewhere();
        await setTimeout(2000);
        expect(terminal.screen()).toBe(before);
        terminal.send('C-c');
        expect(await terminal.waitFor(reached)).not.toContain('[0n');
      },
    );
  });
});

it('`cluster shell` only says that a throwaway cluster is one, even with KUBECONFIG set', () => {
  run('cluster', 'goal', 'castle', '--no-wait');
  const env = { HOME: home, KUBECONFIG: join(home, 'other') };
  const { code, out, err } = course(workspace, ['cluster', 'shell'], env);
  expect(code).toBe(0);
  expect(err).toContain('not your own cluster');
  expect(out + err).not.toMatch(/connected to your cluster|open a new|deployment web/);
});
