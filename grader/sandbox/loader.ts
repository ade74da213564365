import { closeSync, openSync, readSync } from 'node:fs';

/** The type of the ELF program header that names the dynamic loader. See PT_INTERP in elf(5). */
const ptInterp = 3;
const headBytes = 4096;

/**
 * Returns the path of a binary's dynamic loader, as the kernel looks it up, or null if it can't be
 * determined.
 */
export function readLoaderPath(program: string): string | null {
  const head = readHead(program);
  // Only 64-bit little-endian ELF, which covers every machine that Node is built for today.
  if (head.toString('latin1', 0, 6) !== '\x7fELF\x02\x01') return null;
  const tableOffset = Number(head.readBigUInt64LE(32));
  const entrySize = head.readUInt16LE(54);
  const entryCount = head.readUInt16LE(56);
  for (
    let offset = tableOffset;
    offset < tableOffset + entryCount * entrySize && offset + entrySize <= headBytes;
    offset += entrySize
  ) {
    if (head.readUInt32LE(offset) !== ptInterp) continue;
    const start = Number(head.readBigUInt64LE(offset + 8));
    return head.toString('utf8', start, head.indexOf(0, start));
  }
  return null;
}

function readHead(program: string): Buffer {
  const head = Buffer.alloc(headBytes);
  const file = openSync(program, 'r');
  try {
    readSync(file, head, 0, headBytes, 0);
    return head;
  } finally {
    closeSync(file);
  }
}
