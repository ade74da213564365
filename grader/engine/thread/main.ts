// The suite's own thread: it blocks on the learner's code, so the main thread stays free to watch the time.
import { parentPort, workerData } from 'node:worker_threads';
import { readWatched } from '../../boundary/read-watched.ts';
import { remoteModule } from '../../boundary/remote-module.ts';
import { Session } from '../../boundary/session.ts';
import { printBriefly } from '../../verdict/print-briefly.ts';
import { printValue } from '../../verdict/print-value.ts';
import { Glossary } from '../../verdict/short-form/glossary.ts';
import { layOutCall } from '../../verdict/short-form/lay-out-call.ts';
import { keepAttached } from '../tools/suite-tools.ts';
import { nameTests } from './collect-suite.ts';
import { kernelThreadId } from './kernel-thread-id.ts';
import type { GradeOrder, ListOrder, Notice, ThreadStart } from './protocol.ts';
import { Pulse } from './pulse.ts';
import { runSuite } from './run-suite.ts';
import type { Telling } from './smallest-input.ts';
import { suiteModules } from './suite-modules.ts';
import { makeThreadKeeper } from './thread-keeper.ts';

// Nearly every suite draws random input; loading this takes as long as a box takes to start.
void import('fast-check');

const pulse = new Pulse((workerData as ThreadStart).pulse);
const port = parentPort!;
pulse.threadId = kernelThreadId();

const keeper = makeThreadKeeper(port, pulse);
const say = (notice: Notice) => port.postMessage(notice);

async function grade(order: GradeOrder): Promise<Notice> {
  const { suite, entry, seed, trace, untilFailed, pointsOnly, only, watching } = order;
  const glossary = new Glossary(order.texts, entry.code);
  const session = new Session(
    keeper,
    { ...entry, ...(watching && { watching }) },
    trace ? printInTrace : printBriefly,
    (call, within) => layOutCall(call, within, glossary),
  );
  if (trace) session.log.keepMany();
  const telling = tellingOf(session);
  const replay = only?.replay ?? undefined;
  const require = await suiteModules(remoteModule(session), suite, seed, telling, replay);
  const ran = await runSuite({
    suite,
    session,
    require,
    trace,
    untilFailed,
    pointsOnly,
    only: only?.id,
    testStarts: () => pulse.nextTest(),
    firstTimesOut: (run) => say({ say: 'timed-out', run }),
  });
  const watched = watching && readWatched(session.askWatched());
  const run = watched ? { ...ran, tests: ran.tests.map((test) => ({ ...test, watched })) } : ran;
  return { say: 'done', run, boxLeft: order.leaveBox && session.leaveBox() };
}

/** What a test tells of itself: its calls, and what its suite attached. */
function tellingOf(session: Session): Telling {
  return {
    keep: () => {
      const parts = [session.log.keep(), keepAttached()];
      return () => {
        for (const putBack of parts) putBack();
      };
    },
    get ended() {
      return session.lost !== undefined;
    },
  };
}

/** A trace is read for its values. */
function printInTrace(value: unknown): string {
  return printValue(value, { limit: 3000 });
}

async function list({ list: suite }: ListOrder): Promise<Notice> {
  return { say: 'listed', tests: await nameTests(suite) };
}

port.on('message', (order: GradeOrder | ListOrder) => {
  const work = 'list' in order ? list(order) : grade(order);
  work
    .catch((error: Error): Notice => ({ say: 'broke', message: error.stack ?? error.message }))
    .then(say);
});
