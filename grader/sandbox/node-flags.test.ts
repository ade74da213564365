import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { getNodeFlags, getPermissionFlags } from './node-flags.ts';

function run(code: string): string {
  const flags = [...getPermissionFlags('/nowhere'), ...getNodeFlags()];
  const script = `process.on('uncaughtException', (error) => console.log(error.code)); ${code}`;
  return execFileSync(process.execPath, [...flags, '-e', script], { encoding: 'utf8' });
}

describe("the sandbox's Node flags", () => {
  it('are accepted by the current Node version', () => {
    expect(run('console.log(1)')).toBe('1\n');
  });

  it('deny the network', () => {
    const listen = "require('node:net').createServer().listen(0, '127.0.0.1').unref()";
    expect(run(listen)).toBe('ERR_ACCESS_DENIED\n');
  });

  it('remove SQLite, which could open files', () => {
    expect(run("require('node:sqlite')")).toBe('ERR_UNKNOWN_BUILTIN_MODULE\n');
  });
});
