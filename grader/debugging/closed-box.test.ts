import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { builtFile } from '../bundle/built-file.ts';
import { buildSandboxCommand } from '../sandbox/command.ts';

it('the box in which classes are graded has no code for debuggers, and node does not let them in', () => {
  expect(readFileSync(builtFile('debug-box.cjs'), 'utf8')).toContain('node:inspector');
  expect(readFileSync(builtFile('box.cjs'), 'utf8')).not.toContain('inspector');
  for (const strength of ['bubblewrap', 'process'] as const) {
    const command = buildSandboxCommand({ strength, cpuSeconds: 60 }).join(' ');
    expect(command).toMatch(/ --(?:experimental-)?permission /);
    expect(command).not.toContain('inspect');
  }
});
