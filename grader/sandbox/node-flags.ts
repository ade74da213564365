const defaultHeapMb = 256;

/** Returns the flags for the sandbox's Node process. */
export function getNodeFlags(heapMb = defaultHeapMb): string[] {
  return [
    '--no-warnings',
    '--no-deprecation',
    // Makes Node print its stack on SIGINT, even in an endless loop.
    '--trace-sigint',
    `--max-old-space-size=${heapMb}`,
    // The default is up to four times as much, depending on the machine's memory.
    '--max-semi-space-size=16',
  ];
}

/**
 * The megabytes that V8 reserves for each thread's machine code. The kernel counts them as data, but
 * a program can't store values there.
 */
export const codeRangeMb: number = process.arch === 'x64' ? 512 : 256;

/**
 * Enables Node's permission model as defense in depth: no files except `program`, no network, no
 * child processes and no threads. In early releases of Node 26, SQLite ignores that model.
 */
export function getPermissionFlags(program: string): string[] {
  return ['--permission', `--allow-fs-read=${program}`, '--no-experimental-sqlite'];
}
