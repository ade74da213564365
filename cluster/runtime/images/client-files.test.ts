import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { clientFiles } from './client-files.ts';
import { formatInstallCommand } from './install-command.ts';

const filesWithout = (...missing: string[]) =>
  clientFiles('/first', ['client'], (name) => !missing.includes(name));

it.each([
  ['openssl', /^openssl: not found\. .* install openssl\n$/],
  ['ps', /^ps: not found\. .* install procps/],
  ['ping', /^ping: not found\. .* nc -zv NAME PORT\n$/],
])('prints advice if the host lacks %s', (name, advice) => {
  const { text } = filesWithout(name).find(({ path }) => path === `/opt/image/${name}`)!;
  const { stderr, status } = spawnSync('sh', ['-c', text], { encoding: 'utf8' });
  expect(stderr).toMatch(advice);
  expect(status).toBe(127);
});

it('adds no advice script for an installed program', () => {
  expect(filesWithout().filter(({ path }) => !path.startsWith('/first/'))).toEqual([]);
});

it('suggests Homebrew on macOS and apt on Linux', () => {
  const packages = { apt: 'dnsutils', brew: 'bind' };
  expect(formatInstallCommand(packages, 'darwin')).toBe('brew install bind');
  expect(formatInstallCommand(packages, 'linux')).toBe('sudo apt install dnsutils');
});
