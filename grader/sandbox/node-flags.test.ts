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
});
