import { closeSync, openSync } from 'node:fs';
import { buildSandboxCommand, createSandboxStdio, type SandboxStrength } from './command.ts';
import { getSandboxProgram } from './sandbox-program.ts';
import { probeCommand } from './start-error.ts';

/**
 * Tries to start a sandbox and returns its error message, or null if it starts. It is launched as
 * for a grading, but gets no input, so it exits right away.
 */
export function probeSandbox(strength: SandboxStrength): string | null {
  const channel = openSync('/dev/null', 'r+');
  const program = openSync(getSandboxProgram(), 'r');
  try {
    const streams = createSandboxStdio('pipe', program, false, channel);
    return probeCommand(buildSandboxCommand({ strength, cpuSeconds: 60 }), streams);
  } finally {
    for (const fd of [channel, program]) closeSync(fd);
  }
}
