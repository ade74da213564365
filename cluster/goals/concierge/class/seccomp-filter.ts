// The system calls that a project can't make. They fail with ENOSYS, as on a kernel without them,
// so libraries fall back to something else.
import {
  allow,
  failWith,
  finish,
  getProcessorId,
  load,
  mask,
  offsets,
  skipIfAtLeast,
  skipIfEqual,
} from '../../../runtime/shim/rootfs/bpf.ts';

interface DeniedCall {
  /** Upstream: linux arch/x86/entry/syscalls/syscall_64.tbl and include/uapi/asm-generic/unistd.h. */
  readonly x64: number;
  readonly arm64: number;
  /** It's only denied if all of these match. With `bits`, only those bits are compared. */
  readonly args?: readonly { index: number; value: number; bits?: number }[];
}

const sharedAnonymous = 0x21;
const newUserNamespace = { index: 0, value: 0x10000000, bits: 0x10000000 };
const socketLevel = { index: 1, value: 1 };
const sendBufferOption = { index: 2, value: 7 };
const vsockFamily = { index: 0, value: 40 };

const deniedCalls: Readonly<Record<string, DeniedCall>> = {
  // These hold memory that no process's size shows.
  mmap: { x64: 9, arm64: 222, args: [{ index: 3, value: sharedAnonymous, bits: sharedAnonymous }] },
  memfd_create: { x64: 319, arm64: 279 },
  memfd_secret: { x64: 447, arm64: 447 },
  shmget: { x64: 29, arm64: 194 },
  semget: { x64: 64, arm64: 190 },
  msgget: { x64: 68, arm64: 186 },
  vmsplice: { x64: 278, arm64: 75 },
  io_uring_setup: { x64: 425, arm64: 425 },
  bpf: { x64: 321, arm64: 280 },
  perf_event_open: { x64: 298, arm64: 241 },
  setsockopt: { x64: 54, arm64: 208, args: [socketLevel, sendBufferOption] },
  // In a user namespace of its own, a project could mount more. A filter can't read clone3's flags.
  unshare: { x64: 272, arm64: 97, args: [newUserNamespace] },
  clone: { x64: 56, arm64: 220, args: [newUserNamespace] },
  clone3: { x64: 435, arm64: 435 },
  // These could take over PID 1, which ends the sandbox when the judge ends.
  ptrace: { x64: 101, arm64: 117 },
  process_vm_writev: { x64: 311, arm64: 271 },
  // Namespaces hide neither the teacher's keyring nor the host of a virtual machine.
  add_key: { x64: 248, arm64: 217 },
  request_key: { x64: 249, arm64: 218 },
  keyctl: { x64: 250, arm64: 219 },
  socket: { x64: 41, arm64: 198, args: [vsockFamily] },
};

const deny = finish(failWith(38));
/** From here on, the x32 ABI has the same calls under other numbers. */
const firstX32Call = 0x40000000;

/** Compiles the filter for this computer, or returns undefined if it has another processor. */
export function createSeccompFilter(): Buffer | undefined {
  const { arch } = process;
  if (arch !== 'x64' && arch !== 'arm64') return undefined;
  return Buffer.concat([
    load(offsets.processor),
    skipIfEqual(getProcessorId(), 1, 0),
    deny,
    load(offsets.call),
    skipIfAtLeast(firstX32Call, 0, 1),
    deny,
    ...Object.values(deniedCalls).flatMap((call) => compile(call[arch], call.args)),
    finish(allow),
  ]);
}

/** Each comparison skips the rest of this call's instructions if it doesn't match. */
function compile(number: number, args: DeniedCall['args'] = []): Buffer[] {
  const program = [deny];
  for (const { index, value, bits = 0xffffffff } of args)
    program.unshift(
      load(offsets.args + 8 * index),
      mask(bits),
      skipIfEqual(value, 0, program.length),
    );
  return [load(offsets.call), skipIfEqual(number, 0, program.length), ...program];
}
