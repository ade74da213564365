// The entry point for running the grader in a browser, where workers replace sandboxed processes.

export {
  handleQuery,
  type QueryHost,
  type ReceivedFrame,
  type SessionChannel,
} from './boundary/channel.ts';
export type { DeclaredExports } from './boundary/declared/declared-type.ts';
export { ChannelClosed } from './boundary/frame.ts';
export {
  type SandboxLoss,
  SandboxLostError,
} from './boundary/loss-errors.ts';
export type { ModuleFile, ModuleResponse, Reply, SandboxQuery } from './boundary/protocol.ts';
export { installGlobals } from './boundary/realm/globals.ts';
export type { HostFunctions } from './boundary/realm/host-functions.ts';
export type { CompiledFunction } from './boundary/realm/realm-host.ts';
export { stackTraceLimit } from './boundary/realm/stack-limits.ts';
export { createRemoteModule } from './boundary/remote-module.ts';
export { captureOutput } from './boundary/sandbox-console.ts';
export { createModuleLoader } from './boundary/sandbox-modules.ts';
export { createRequestHandler, type ParsedFrame } from './boundary/sandbox-requests.ts';
export { type EntryFile, type SandboxProvider, Session } from './boundary/session.ts';
export { escapedTagMarker } from './boundary/wire.ts';
export { readBuilt } from './bundle/built-file.ts';
export { hashText } from './bundle/hash.ts';
export { declaredTypes } from './engine/declared/declared-types.ts';
export type { RunOptions, RunOutcome } from './engine/grading-run.ts';
export type { MappedCode } from './engine/submission/align-to-source-lines.ts';
export { transformLearnerFile } from './engine/submission/learner-code.ts';
export { listFrames } from './engine/submission/stack-frames.ts';
export { Submission } from './engine/submission/submission.ts';
export { SubmissionProblem } from './engine/submission/submission-problem.ts';
export { SuiteRunner } from './engine/suite-runner.ts';
export { describeNotRun } from './engine/thread/describe-test.ts';
export type { GradeCommand, SuiteCode } from './engine/thread/protocol.ts';
export type { RawRun, RawTest } from './engine/thread/raw-run.ts';
export { runGrading } from './engine/thread/run-grading.ts';
export { createWorkMeter } from './engine/time/work-meter.ts';
export type { SimulationCode } from './simulation/built-simulation.ts';
export { readBuiltSimulation } from './simulation/built-simulation.ts';
export { loadTrusted } from './simulation/load-simulation.ts';
export type { Part } from './simulation/part.ts';
export { listPartExercises, type PartPlacement, placeParts } from './simulation/part-placement.ts';
export type { PlayCommand, PlayEvent } from './simulation/play-protocol.ts';
export { loadReferenceCode } from './simulation/reference-code.ts';
export type { SandboxFiles } from './simulation/shared-sandbox.ts';
export { SimulationClosedError, SimulationInternalError } from './simulation/simulation-errors.ts';
export { createFailureFrame, withLocation } from './simulation/simulation-frame.ts';
export { SimulationRunner } from './simulation/simulation-runner.ts';
export { type SimulationRequest, Simulator } from './simulation/simulator.ts';
export { addSourceContext, type TypeErrors } from './type-error-context.ts';
export { printBriefly } from './verdict/print-briefly.ts';
export { printValue } from './verdict/print-value.ts';
