import type { Part, PlayCommand } from '../../grader/browser.ts';
import {
  createRemoteModule,
  loadTrusted,
  printBriefly,
  Session,
  SimulationRunner,
} from '../../grader/browser.ts';
import { createDirectSandboxProvider } from './direct-sandbox.ts';
import { charge, LearnerTime } from './learner-time.ts';
import type { PartSpec, WorkerResult } from './protocol.ts';
import { asNodeStack } from './stack.ts';

const runner = new SimulationRunner(createPart);

/** Starts or continues a simulation run. */
export function play(command: PlayCommand<PartSpec>): WorkerResult {
  // The reference solutions have loop guards too, but no time limit.
  const event = charge(null, () => runner.execute(command));
  if (event.type === 'error' || !event.stack) return event;
  return { ...event, stack: { ...event.stack, text: asNodeStack(event.stack.text) } };
}

function createPart(spec: PartSpec): Part {
  const { id } = spec;
  if ('reference' in spec)
    return { id, module: loadTrusted(spec.reference, `${id}.js`), sandbox: null };
  const time = new LearnerTime(spec.timeLimitMs);
  const session = new Session(
    createDirectSandboxProvider(spec.imports, time),
    spec.entry,
    printBriefly,
  );
  const status = { nextTest: () => time.startTest() };
  return { id, module: createRemoteModule(session), sandbox: { session, status } };
}
