// Classic BPF instructions, for seccomp filters.

/** Where the kernel puts these values in `struct seccomp_data`. Each argument has eight bytes. */
export const offsets = { call: 0, processor: 4, args: 16 };

/** SECCOMP_RET_ALLOW. */
export const allow = 0x7fff0000;

/** Returns the action SECCOMP_RET_ERRNO, which skips the system call. */
export function failWith(errno: number): number {
  return 0x00050000 | errno;
}

/** Returns this computer's audit architecture. */
export function getProcessorId(): number {
  return process.arch === 'arm64' ? 0xc00000b7 : 0xc000003e;
}

export function load(offset: number): Buffer {
  return encode(0x20, offset);
}

/** Keeps only these bits of the loaded word. */
export function mask(bits: number): Buffer {
  return encode(0x54, bits);
}

/** Skips a number of instructions that depends on whether the loaded word has this value. */
export function skipIfEqual(value: number, ifEqual: number, otherwise: number): Buffer {
  return encode(0x15, value, ifEqual, otherwise);
}

export function skipIfAtLeast(value: number, ifAtLeast: number, otherwise: number): Buffer {
  return encode(0x35, value, ifAtLeast, otherwise);
}

export function finish(action: number): Buffer {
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
