import { constants } from 'node:os';
import type { SandboxLoss } from '../boundary/loss-errors.ts';
import { getDataBytes } from '../sandbox/command.ts';
import { getHardLimit } from '../sandbox/host.ts';
import type { SandboxExit } from '../sandbox/sandbox-platform.ts';
import { cpuSeconds } from '../sandbox/sandbox-pool.ts';

/**
 * Works out why a sandbox was lost from its exit status. Shells and bubblewrap report a signal as
 * 128 plus its number.
 */
export function classifyExit({ code, signal }: SandboxExit, getLimit = getHardLimit): SandboxLoss {
  const name: string | undefined = signal ?? getSignalName(code);
  const limit = name && findInheritedLimit(name, getLimit);
  if (limit) return { reason: 'limited', detail: `ulimit ${limit}` };
  if (name === 'SIGXCPU') return { reason: 'timed-out', detail: 'CPU time limit exceeded' };
  if (name && crashSignals.has(name)) return { reason: 'memory', detail: '' };
  if (name) return { reason: 'ended', detail: name };
  return { reason: 'ended', detail: code === null ? '' : `exit code ${code}` };
}

/** The signals that Node dies with when it runs out of heap or an allocation fails. */
const crashSignals = new Set(['SIGABRT', 'SIGTRAP', 'SIGILL', 'SIGSEGV', 'SIGBUS']);

/** V8 assumes about a megabyte of stack, and Node reserves far more address space than it uses. */
const minBytes = { stack: 2 * 2 ** 20, addressSpace: 4 * 2 ** 30 };

/** Returns the `ulimit` flag of a limit that is lower than ours and may have caused the signal. */
function findInheritedLimit(signal: string, getLimit: typeof getHardLimit): string | null {
  // Only Linux gets a CPU limit from us.
  if (signal === 'SIGXCPU' && process.platform !== 'linux') return '-t';
  if (/SIGKILL|SIGXCPU/.test(signal) && getLimit('cpu time') < cpuSeconds) return '-t';
  if (!crashSignals.has(signal)) return null;
  if (signal === 'SIGSEGV' && getLimit('stack size') < minBytes.stack) return '-s';
  if (getLimit('data size') < getDataBytes()) return '-d';
  return getLimit('address space') < minBytes.addressSpace ? '-v' : null;
}

function getSignalName(code: number | null): string | undefined {
  if (code === null || code <= 128) return undefined;
  const [name] = Object.entries(constants.signals).find(([, value]) => value === code - 128) ?? [];
  return name;
}
