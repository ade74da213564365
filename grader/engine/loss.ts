import { constants } from 'node:os';
import type { SandboxLoss } from '../boundary/loss-errors.ts';
import type { SandboxExit } from '../sandbox/sandbox-platform.ts';

/** What the end of a box's process says. Shells and bubblewrap report a signal as 128 and its number. */
export function lossOf({ code, signal }: SandboxExit): SandboxLoss {
  const name: string | undefined = signal ?? nameSignal(code);
  if (name === 'SIGXCPU') return { reason: 'timed-out', detail: 'CPU time limit exceeded' };
  if (name && crashes.has(name)) return { reason: 'memory', detail: '' };
  if (name) return { reason: 'ended', detail: name };
  return { reason: 'ended', detail: code === null ? '' : `exit code ${code}` };
}

/** How node ends itself when its heap or an allocation fails. */
const crashes = new Set(['SIGABRT', 'SIGTRAP', 'SIGILL', 'SIGSEGV', 'SIGBUS']);

function nameSignal(code: number | null): string | undefined {
  if (code === null || code <= 128) return undefined;
  const [name] = Object.entries(constants.signals).find(([, value]) => value === code - 128) ?? [];
  return name;
}
