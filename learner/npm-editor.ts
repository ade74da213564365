import { readFileSync } from 'node:fs';
import { isWindows, withoutNpmsEditor } from '../platform/index.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** Reads the environment with which a process was started, and the id of its parent. Throws where the system does not tell. */
type ReadProcess = (id: number) => { readonly env: Environment; readonly parent: number };

/**
 * npm sets EDITOR=vi for whatever it starts, also for people who never chose vi. Gives the environment with the EDITOR that the
 * person has, which is that of the shell above npm, or none where the system does not tell.
 */
export function restoreEditor(
  env: Environment,
  parent = process.ppid,
  readProcess: ReadProcess = readLinuxProcess,
): Environment {
  if (isWindows) return withoutNpmsEditor(env);
  if (env.npm_command === undefined || env.EDITOR !== 'vi') return env;
  return { ...env, EDITOR: editorAbove(parent, readProcess) };
}

/** Between npm and us there may be a shell or two. */
function editorAbove(id: number, readProcess: ReadProcess): string | undefined {
  try {
    const { env, parent } = readProcess(id);
    return env.npm_command === undefined ? env.EDITOR : editorAbove(parent, readProcess);
  } catch {
    return undefined;
  }
}

function readLinuxProcess(id: number): ReturnType<ReadProcess> {
  const entries = readFileSync(`/proc/${id}/environ`, 'utf8').split('\0').filter(Boolean);
  const env = Object.fromEntries(entries.map((entry) => entry.split(/=(.*)/s, 2)));
  const parent = /^PPid:\s*(\d+)$/m.exec(readFileSync(`/proc/${id}/status`, 'utf8'))![1];
  return { env, parent: Number(parent) };
}
