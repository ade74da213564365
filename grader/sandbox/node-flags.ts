/** How much a box may remember, unless it needs more. */
const usualHeap = 256;

/** How the box's node is started. `heap` is in megabytes. */
export function nodeFlags(heap = usualHeap): string[] {
  return [
    '--no-warnings',
    '--no-deprecation',
    // Even in an endless loop, an interrupt then makes node say where it is.
    '--trace-sigint',
    `--max-old-space-size=${heap}`,
    // As on Node 20. Later ones take up to four times as much, by the computer's memory.
    '--max-semi-space-size=16',
  ];
}

/** Megabytes that V8 reserves for each thread's machine code, where the kernel counts them as data. No program can keep values there. */
export function codeRangeMb(version = process.versions.node): number {
  const [major] = numbers(version);
  if (major <= 22) return 0;
  return process.arch === 'x64' ? 512 : 256;
}

/** Depth behind the wall: no files but `program`, no child processes, no threads by node's own permission model. */
export function permissionFlags(program: string, version = process.versions.node): string[] {
  return [permissionFlag(version), `--allow-fs-read=${program}`];
}

function permissionFlag(version: string): string {
  const [major, minor] = numbers(version);
  const settled = major > 23 || (major === 23 && minor >= 5) || (major === 22 && minor >= 13);
  return settled ? '--permission' : '--experimental-permission';
}

function numbers(version: string): [major: number, minor: number] {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return [major, minor];
}
