const defaultHeapMb = 256;

/** Returns the flags for the sandbox's Node process. */
export function getNodeFlags(heapMb = defaultHeapMb): string[] {
  return [
    '--no-warnings',
    '--no-deprecation',
    // Makes Node print its stack on SIGINT, even in an endless loop.
    '--trace-sigint',
    `--max-old-space-size=${heapMb}`,
    // Node 20's default. Later versions use up to four times as much, depending on the machine's
    // memory.
    '--max-semi-space-size=16',
  ];
}

/**
 * Returns the megabytes that V8 reserves for each thread's machine code, on versions where the
 * kernel counts them as data. A program can't store values there.
 */
export function getCodeRangeMb(): number {
  const [major] = parseVersion(process.versions.node);
  if (major <= 22) return 0;
  return process.arch === 'x64' ? 512 : 256;
}

/**
 * Enables Node's permission model as defense in depth: no files except `program`, no child
 * processes and no threads.
 */
export function getPermissionFlags(program: string, version = process.versions.node): string[] {
  return [getPermissionFlagName(version), `--allow-fs-read=${program}`];
}

function getPermissionFlagName(version: string): string {
  const [major, minor] = parseVersion(version);
  const isStable = major > 23 || (major === 23 && minor >= 5) || (major === 22 && minor >= 13);
  return isStable ? '--permission' : '--experimental-permission';
}

function parseVersion(version: string): [major: number, minor: number] {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return [major, minor];
}
