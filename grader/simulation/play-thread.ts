// The thread of a simulation: it blocks on the learner's code, so the main thread stays free to watch the time.
import { parentPort } from 'node:worker_threads';
import type { SimulationRun } from '../../exercises/simulation/index.ts';
import { kernelThreadId } from '../engine/thread/kernel-thread-id.ts';
import { endIn } from './ending.ts';
import { endOf, give, type Moment, momentOf } from './moment.ts';
import { type Part, partOf } from './part.ts';
import type { PlayNotice, PlayOrder } from './play-protocol.ts';
import { loadSimulation } from './simulation-code.ts';

/** What a box exports in which a whole simulation is played. */
interface BoxedSimulation {
  begin(seed: number): SimulationRun;
}

const port = parentPort!;
const threadId = kernelThreadId();

let parts: readonly Part[] = [];
let run: SimulationRun | undefined;
let now: Moment | undefined;

function obey(order: PlayOrder): PlayNotice {
  const moments: Moment[] = [];
  try {
    if ('begin' in order) moments.push(guardMoment(() => begin(order.begin)));
    for (const input of order.inputs) {
      if (now?.over !== null) break;
      const before = now;
      moments.push(guardMoment(() => give(run!, input, before)));
    }
    return { say: 'moments', moments, stack: null };
  } catch (error) {
    const end = endIn(error as Error, parts);
    if (!end) return { say: 'broke', message: (error as Error).stack ?? String(error) };
    now = endOf(now, end.sentences);
    return { say: 'moments', moments: [...moments, now], stack: end.stack };
  }
}

function begin({
  simulation,
  parts: orders,
  seed,
}: Extract<PlayOrder, { begin: object }>['begin']) {
  now = undefined;
  parts = orders.map((order) => partOf(order, port, threadId));
  // What is kept for a box is forgotten when it starts: the first call may hand over what is called back.
  for (const { own } of parts) own?.session.open();
  const first = parts[0]!.module;
  const modules = Object.fromEntries(parts.map(({ id, module }) => [id, module]));
  run =
    simulation === null
      ? (first as BoxedSimulation).begin(seed)
      : loadSimulation(simulation).begin(first, seed, modules);
  return momentOf(run);
}

/** What led to a moment in which a learner's process was lost does not count, even where the simulation took the loss for an error that it expects. */
function guardMoment(work: () => Moment): Moment {
  for (const { own } of parts) {
    own?.session.startTest();
    own?.pulse.nextTest();
  }
  now = work();
  const lost = parts.find(({ own }) => own?.session.lost)?.own?.session.lost;
  if (lost) throw lost;
  return now;
}

/** The boxes of the run are gone, and their descriptors are given to others. */
function forget(): void {
  parts = [];
  run = now = undefined;
}

port.on('message', (order: PlayOrder | 'forget') =>
  order === 'forget' ? forget() : port.postMessage(obey(order)),
);
