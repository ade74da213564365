import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { builtFile } from '../bundle/built-file.ts';
import { buildSandboxCommand } from '../sandbox/command.ts';

it("the sandbox that grades classes has no debugger code, and Node's permissions block the inspector", () => {
  expect(readFileSync(builtFile('debug-box.cjs'), 'utf8')).toContain('node:inspector');
  expect(readFileSync(builtFile('box.cjs'), 'utf8')).not.toContain('inspector');
  for (const strength of ['bubblewrap', 'process'] as const) {
    const command = buildSandboxCommand({ strength, cpuSeconds: 60 }).join(' ');
    expect(command).toMatch(/ --(?:experimental-)?permission /);
    expect(command).not.toContain('inspect');
  }
});
