// Bubblewrap starts a command with `execvp`, which hands any file that Linux rejects to a shell. A
// container runtime reports the error instead, so this module works out what that would be.
import { closeSync, constants, lstatSync, openSync, readSync } from 'node:fs';
import { resolve } from 'node:path';
import type { ImageRoot } from './image-root.ts';

/** Enough for a `#!` line, or for an ELF file's headers and its interpreter's path. */
const headBytes = 4096;
/** The ELF machine numbers that each processor runs, with 64 and with 32 bits. */
const machines: Readonly<Record<string, readonly number[]>> = { x64: [62, 3], arm64: [183, 40] };
const machineOffset = 18;
/** The path of a dynamic linker, such as `/lib/ld-musl-x86_64.so.1`. */
const linkerPath = /\0(\/[\w/.-]*\/ld[\w-]*\.so[\d.]*)\0/;

/** Returns why Linux would reject an executable file, or undefined if it should start. */
export function predictExecError(
  root: ImageRoot,
  path: string,
  workingDirectory: string,
): string | undefined {
  const head = readHead(root.locate(path));
  const text = head.toString('latin1');
  const isElf = text.startsWith('\x7fELF') && head.length > machineOffset + 1;
  // A carriage return is part of the name, which is why scripts with Windows line endings fail.
  const interpreter = (isElf ? linkerPath : /^#![ \t]*([^ \t\n]+)/).exec(text)?.[1];
  const isForeign =
    isElf && !(machines[process.arch]?.includes(head.readUInt16LE(machineOffset)) ?? true);
  if (isForeign || !(isElf || interpreter)) return 'exec format error';
  if (!interpreter || exists(root.locate(resolve(workingDirectory, interpreter)))) return undefined;
  return 'no such file or directory';
}

/** Doesn't block if the container has just replaced the file with a named pipe. */
function readHead(path: string): Buffer {
  const fd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  try {
    const head = Buffer.alloc(headBytes);
    return head.subarray(0, readSync(fd, head));
  } finally {
    closeSync(fd);
  }
}

/** A symlink in a volume only means something inside the container, so it counts as existing. */
function exists(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false }) !== undefined;
}
