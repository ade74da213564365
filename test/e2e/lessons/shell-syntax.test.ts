// Other tests run the commands that we print in bash. This one checks that zsh and fish would pass
// the same arguments and input to the same programs, which are all fakes.
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { isInstalled } from '../../../bin/commands/cluster/installed-programs.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { reportSkipped } from '../../support/report-skipped.ts';

const root = join(import.meta.dirname, '../../..');
const pages = ['lessons', 'cluster/goals', 'docs'].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .map((path) => join(folder, path))
    .filter((path) => /\/(en|goals?|cluster)\.md$/.test(path)),
);
const programs =
  'kubectl etcdctl helm curl wget dig npx openssl sh awk base64 cut grep head sed sort tail tr uniq wc mkdir gunzip pgrep pkill ps tar xargs bwrap'.split(
    ' ',
  );
const shells = { bash: ['--norc'], zsh: ['-f', '-o', 'extended_glob'], fish: ['--no-config'] };
const hasShells = Object.keys(shells).every(isInstalled);
if (!hasShells) reportSkipped('bash, zsh or fish is not installed');

function listCommands(page: string): string[] {
  const text = readFileSync(join(root, page), 'utf8');
  const find = (pattern: RegExp) => Array.from(text.matchAll(pattern), (match) => match[1]!);
  const inline = find(new RegExp(`\`((?:${programs.join('|')}) [^\`\n]+)\``, 'g'));
  // Plain words mean the same everywhere, and `<name>` is a placeholder.
  return [...find(/```(?:sh|bash)\n(.*?)```/gs), ...find(/^\$ (.*)/gm), ...inline]
    .map((command) => command.replaceAll('{course}', '/course').replace(/ &(?= +#|$)/gm, ''))
    .filter(
      (command) => /[^\w\s.,:/=@-]|(^|\s)=|^\s*\w+=/m.test(command) && !/<[\w-]+>/.test(command),
    );
}

/** Returns each command's output and exit status. Only the fakes are on the PATH. */
function runAll(shell: keyof typeof shells, commands: readonly string[], cwd: string): string[] {
  const status = shell === 'fish' ? '$status' : '$?';
  const script = [
    // fish has a function that adds colors to grep.
    shell === 'fish' ? 'set PATH ~/bin; function grep; command grep $argv; end' : 'PATH=~/bin',
    ...commands.map((_, index) => `eval "$COMMAND_${index}"; printf ' exit %s\\0' ${status}`),
  ].join('\n');
  const env = {
    ...Object.fromEntries(commands.map((command, index) => [`COMMAND_${index}`, command])),
    HOME: cwd,
    PATH: process.env.PATH,
    KUBECONFIG: '/none',
    ETCDCTL_ENDPOINTS: 'a,b',
  };
  const args = [...shells[shell], '-c', script];
  return spawnSync(shell, args, { cwd, env, encoding: 'utf8' }).stdout.split('\0');
}

/** Prints its arguments and input as one word, because only some shells split the result of `$()`. */
const fake = `#!/bin/sh
{ printf '(%s)' "\${0##*/}" "$@"; /bin/cat; } | /usr/bin/tr ' \\n\\\\*?[' _NESQB`;

it.runIf(hasShells)('every printed command means the same in bash, zsh and fish', () => {
  const cwd = createTempDir('shell-syntax-');
  for (const folder of ['bin', 'base', 'wedding']) mkdirSync(join(cwd, folder));
  writeFileSync(join(cwd, 'nora.csr'), '');
  for (const name of programs) writeFileSync(join(cwd, 'bin', name), fake, { mode: 0o755 });
  const commands = [...new Set(pages.flatMap(listCommands))];
  expect(commands.length).toBeGreaterThan(100);
  const bash = runAll('bash', commands, cwd);
  expect.soft(commands.filter((_, index) => !bash[index]?.endsWith(' exit 0'))).toEqual([]);
  for (const shell of ['zsh', 'fish'] as const) {
    const results = runAll(shell, commands, cwd);
    expect
      .soft(
        commands.filter((_, index) => results[index] !== bash[index]),
        shell,
      )
      .toEqual([]);
  }
});
