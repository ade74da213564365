// The entry point for programs that run learner code in their own sandbox, such as the live
// cluster. It's separate from index.ts because every command loads that file.

export type { FileOutputMessage, ModuleResponse, SandboxQuery } from './boundary/protocol.ts';
export type { EntryFile } from './boundary/session.ts';
export { fileOutputLimits, Tag, tagged, type Wire } from './boundary/wire.ts';
export { builtFile, readBuilt, writeBuilt } from './bundle/built-file.ts';
export { type Bundle, bundleSource } from './bundle/bundle-source.ts';
export { loadEsbuild } from './bundle/esbuild.ts';
export { hashText } from './bundle/hash.ts';
export { isUpToDate } from './bundle/up-to-date.ts';
export { DebugPort } from './debugging/debug-port.ts';
export { declaredTypes } from './engine/declared/declared-types.ts';
export { Grader } from './engine/grader.ts';
export { transformLearnerFile } from './engine/submission/learner-code.ts';
export { listFrames } from './engine/submission/stack-frames.ts';
export { Submission } from './engine/submission/submission.ts';
export { SubmissionProblem } from './engine/submission/submission-problem.ts';
export { stripTypes } from './engine/submission/type-stripper.ts';
export { checkGroups } from './engine/suite/check-groups.ts';
export { describeLoadError } from './engine/suite/describe-load-error.ts';
export { loadSuiteCode } from './engine/suite/suite-code.ts';
export { createWorkMeter } from './engine/time/work-meter.ts';
export {
  type HoldCause,
  type JudgeMessage,
  type JudgeRequest,
  type ProjectFiles,
  type Verdict,
  writableLink,
} from './project/protocol.ts';
export type { SandboxStrength } from './sandbox/command.ts';
export {
  asOtherUser,
  buildSandboxCommand,
  channelFds,
  createSandboxEnv,
  createSandboxStdio,
  debugFd,
  getIsolationFlags,
  hasOldBubblewrap,
  toMountArgs,
} from './sandbox/command.ts';
export {
  getHardLimit,
  getPersistentUid,
  isRoot,
  isWorldReadable,
  nextSandboxUid,
} from './sandbox/host.ts';
export { killGroup } from './sandbox/kill-group.ts';
export { getLibraryMounts } from './sandbox/libraries.ts';
export { ProcessTree } from './sandbox/process-tree.ts';
export { listProcessors } from './sandbox/processors.ts';
export { getSandboxReport, suggestIsolation, suggestIsolationBriefly } from './sandbox/strength.ts';
export { loadReferenceCode } from './simulation/reference-code.ts';
export type { SourceLocation } from './verdict/record.ts';
