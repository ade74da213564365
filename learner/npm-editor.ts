import { readFileSync } from 'node:fs';
import { isWindows, withoutNpmDefaultEditor } from '../platform/index.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Reads a process's initial environment and its parent's PID. Throws if the OS doesn't expose them.
 */
type ReadProcess = (pid: number) => { readonly env: Environment; readonly parent: number };

/**
 * Undoes the EDITOR=vi that npm sets for its child processes, even if the user never chose vi.
 * Returns the environment with the EDITOR of the shell that started npm, or with none if that can't
 * be determined.
 */
export function restoreEditor(
  env: Environment,
  parent = process.ppid,
  readProcess: ReadProcess = readLinuxProcess,
): Environment {
  if (isWindows) return withoutNpmDefaultEditor(env);
  if (env.npm_command === undefined || env.EDITOR !== 'vi') return env;
  return { ...env, EDITOR: findAncestorEditor(parent, readProcess) };
}

/** Walks up the process tree past npm. There may be a shell or two in between. */
function findAncestorEditor(pid: number, readProcess: ReadProcess): string | undefined {
  try {
    const { env, parent } = readProcess(pid);
    return env.npm_command === undefined ? env.EDITOR : findAncestorEditor(parent, readProcess);
  } catch {
    return undefined;
  }
}

function readLinuxProcess(pid: number): ReturnType<ReadProcess> {
  const entries = readFileSync(`/proc/${pid}/environ`, 'utf8').split('\0').filter(Boolean);
  const env = Object.fromEntries(entries.map((entry) => entry.split(/=(.*)/s, 2)));
  const parent = /^PPid:\s*(\d+)$/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1];
  return { env, parent: Number(parent) };
}
