import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { getNodeFlags, getPermissionFlags } from './node-flags.ts';

describe("the sandbox's Node flags", () => {
  it('are accepted by the current Node version', () => {
    const run = () =>
      execFileSync(
        process.execPath,
        [...getPermissionFlags('/nowhere'), ...getNodeFlags(), '-e', 'console.log(1)'],
        {
          encoding: 'utf8',
        },
      );
    expect(run()).toBe('1\n');
  });

  it.each([
    ['20.19.0', '--experimental-permission'],
    ['22.12.0', '--experimental-permission'],
    ['22.13.0', '--permission'],
    ['23.4.0', '--experimental-permission'],
    ['24.0.0', '--permission'],
  ])('use the right permission flag for Node %s', (version, flag) => {
    expect(getPermissionFlags('/p', version)[0]).toBe(flag);
  });
});
