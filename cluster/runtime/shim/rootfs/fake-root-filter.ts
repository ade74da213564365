// A container has only one user, so the kernel rejects every attempt to change a file's owner or a
// process's user. Servers such as nginx treat that as fatal. Under this seccomp filter, those system
// calls do nothing and report success. It can't grant anything, because they never run.
import type { FakedCapability } from '../messages.ts';

/**
 * Each processor's audit architecture, and its numbers for the system calls that need each
 * capability. Upstream: linux arch/x86/entry/syscalls/syscall_64.tbl and
 * include/uapi/asm-generic/unistd.h.
 */
const processors = {
  x64: {
    id: 0xc000003e,
    CHOWN: [92, 93, 94, 260],
    SETGID: [106, 114, 116, 119, 123],
    SETUID: [105, 113, 117, 122],
  },
  arm64: {
    id: 0xc00000b7,
    CHOWN: [54, 55],
    SETGID: [143, 144, 149, 152, 159],
    SETUID: [145, 146, 147, 151],
  },
};

// Where the kernel puts these values in `struct seccomp_data`.
const callOffset = 0;
const processorOffset = 4;
// SECCOMP_RET_ALLOW, and SECCOMP_RET_ERRNO with error number 0.
const allow = 0x7fff0000;
const pretendSuccess = 0x00050000;

/** Compiles the filter for this computer, as classic BPF. */
export function createFakeRootFilter(capabilities: readonly FakedCapability[]): Buffer {
  const processor = processors[process.arch as keyof typeof processors];
  const calls = capabilities.flatMap((name) => processor[name]);
  return Buffer.concat([
    load(processorOffset),
    skipIfEqual(processor.id, 1, 0),
    finish(allow),
    load(callOffset),
    ...calls.flatMap((call) => [skipIfEqual(call, 0, 1), finish(pretendSuccess)]),
    finish(allow),
  ]);
}

function load(offset: number): Buffer {
  return encode(0x20, offset);
}

/** Skips a number of instructions that depends on whether the loaded word has this value. */
function skipIfEqual(value: number, ifEqual: number, otherwise: number): Buffer {
  return encode(0x15, value, ifEqual, otherwise);
}

function finish(action: number): Buffer {
  return encode(0x06, action);
}

/** Encodes a `struct sock_filter`. */
function encode(code: number, operand: number, ifTrue = 0, ifFalse = 0): Buffer {
  const instruction = Buffer.alloc(8);
  instruction.writeUInt16LE(code, 0);
  instruction.writeUInt8(ifTrue, 2);
  instruction.writeUInt8(ifFalse, 3);
  instruction.writeUInt32LE(operand, 4);
  return instruction;
}
