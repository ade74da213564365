import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** The positions of `vsize` and `startcode` in `readStat`. */
const memorySizeField = 20;
const codeStartField = 23;
const execTimeoutMs = 200;

/** A process and its parent's PID. */
export interface ProcessEntry {
  readonly pid: number;
  readonly parent: number;
}

/** Lists all processes in the Pod or, without /proc, all that this user can see. */
export function listProcesses(): ProcessEntry[] {
  if (existsSync('/proc/self/stat'))
    return readdirSync('/proc')
      .filter((name) => /^\d+$/.test(name))
      .flatMap((name) => readEntry(Number(name)));
  const { stdout, status } = spawnSync('ps', ['-axo', 'pid=,ppid='], { encoding: 'utf8' });
  return status === 0 ? stdout.trim().split('\n').map(parsePsLine) : [];
}

/** Returns a process followed by all its descendants. */
export function getProcessTree<Entry extends ProcessEntry>(
  root: number,
  table: readonly Entry[],
): Entry[] {
  const tree = table.filter(({ pid }) => pid === root);
  for (const { pid } of tree) tree.push(...table.filter(({ parent }) => parent === pid));
  return tree;
}

/**
 * Returns the fields of /proc/PID/stat, starting with the state. The name before it may contain any
 * character.
 */
export function readStat(pid: number): string[] {
  const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
  return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}

/** Returns a process's variables as `NAME=VALUE`, or none if the host doesn't reveal them. */
export function readEnvironment(pid: number): string[] {
  const read = () => readFileSync(`/proc/${pid}/environ`, 'latin1');
  try {
    const text = read();
    if (text) return text.split('\0');
    waitForExec(pid);
    return read().split('\0');
  } catch {
    return [];
  }
}

/** In the middle of an exec, a process has memory, but neither code nor an environment. */
function waitForExec(pid: number): void {
  for (let waitedMs = 0; waitedMs < execTimeoutMs; waitedMs++) {
    const fields = readStat(pid);
    if (fields[memorySizeField] === '0' || fields[codeStartField] !== '0') return;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
  }
}

function readEntry(pid: number): ProcessEntry[] {
  try {
    return [{ pid, parent: Number(readStat(pid)[1]) }];
  } catch {
    // The process has exited in the meantime.
    return [];
  }
}

function parsePsLine(line: string): ProcessEntry {
  const [pid, parent] = line.trim().split(/\s+/).map(Number);
  return { pid: pid!, parent: parent! };
}
