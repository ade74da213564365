// A container has only one user, so the kernel rejects every attempt to change a file's owner or a
// process's user. Servers such as nginx treat that as fatal. Under this seccomp filter, those system
// calls do nothing and report success. It can't grant anything, because they never run.
import type { FakedCapability } from '../messages.ts';
import { allow, failWith, finish, getProcessorId, load, offsets, skipIfEqual } from './bpf.ts';

/**
 * Each processor's numbers for the system calls that need each capability. Upstream: linux
 * arch/x86/entry/syscalls/syscall_64.tbl and include/uapi/asm-generic/unistd.h.
 */
const processors = {
  x64: {
    CHOWN: [92, 93, 94, 260],
    SETGID: [106, 114, 116, 119, 123],
    SETUID: [105, 113, 117, 122],
  },
  arm64: {
    CHOWN: [54, 55],
    SETGID: [143, 144, 149, 152, 159],
    SETUID: [145, 146, 147, 151],
  },
};

const pretendSuccess = failWith(0);

/** Compiles the filter for this computer, as classic BPF. */
export function createFakeRootFilter(capabilities: readonly FakedCapability[]): Buffer {
  const processor = processors[process.arch as keyof typeof processors];
  const calls = capabilities.flatMap((name) => processor[name]);
  return Buffer.concat([
    load(offsets.processor),
    skipIfEqual(getProcessorId(), 1, 0),
    finish(allow),
    load(offsets.call),
    ...calls.flatMap((call) => [skipIfEqual(call, 0, 1), finish(pretendSuccess)]),
    finish(allow),
  ]);
}
