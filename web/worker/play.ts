import type { Part, PlayCommand } from '../../grader/browser.ts';
import {
  createRemoteModule,
  loadTrusted,
  printBriefly,
  Session,
  SimulationRunner,
} from '../../grader/browser.ts';
import { makeDirectKeeper } from './direct-box.ts';
import { LearnerTime } from './learner-time.ts';
import type { PartOrder, Result } from './protocol.ts';
import { asNodeStack } from './stack.ts';

const stage = new SimulationRunner(makePart);

/** Begins a run of a simulation, or goes on with it. */
export function play(order: PlayCommand<PartOrder>): Result {
  const notice = stage.execute(order);
  if (notice.type === 'error' || !notice.stack) return notice;
  return { ...notice, stack: { ...notice.stack, text: asNodeStack(notice.stack.text) } };
}

function makePart(order: PartOrder): Part {
  const { id } = order;
  if ('reference' in order)
    return { id, module: loadTrusted(order.reference, `${id}.js`), sandbox: null };
  const time = new LearnerTime({ test: order.timeLimitMs, total: Number.POSITIVE_INFINITY });
  const session = new Session(makeDirectKeeper(order.imports, time), order.entry, printBriefly);
  const status = { nextTest: () => time.startTest() };
  return { id, module: createRemoteModule(session), sandbox: { session, status } };
}
