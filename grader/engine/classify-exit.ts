import { constants } from 'node:os';
import type { SandboxLoss } from '../boundary/loss-errors.ts';
import type { SandboxExit } from '../sandbox/sandbox-platform.ts';

/**
 * Works out why a sandbox was lost from its exit status. Shells and bubblewrap report a signal as
 * 128 plus its number.
 */
export function classifyExit({ code, signal }: SandboxExit): SandboxLoss {
  const name: string | undefined = signal ?? getSignalName(code);
  if (name === 'SIGXCPU') return { reason: 'timed-out', detail: 'CPU time limit exceeded' };
  if (name && crashSignals.has(name)) return { reason: 'memory', detail: '' };
  if (name) return { reason: 'ended', detail: name };
  return { reason: 'ended', detail: code === null ? '' : `exit code ${code}` };
}

/** The signals that Node dies with when it runs out of heap or an allocation fails. */
const crashSignals = new Set(['SIGABRT', 'SIGTRAP', 'SIGILL', 'SIGSEGV', 'SIGBUS']);

function getSignalName(code: number | null): string | undefined {
  if (code === null || code <= 128) return undefined;
  const [name] = Object.entries(constants.signals).find(([, value]) => value === code - 128) ?? [];
  return name;
}
