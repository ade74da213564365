// Tries one fault at every point of creating, moving and deleting a Key. Each play has a new Key and
// injects the fault once, at the first point that no earlier play has tried. So the sweep needs no
// list of the controller's requests, and it ends when a play finds nothing new.
import {
  finishKeys,
  prepareKey,
  restartController,
  writeDeletion,
  writeHolder,
  writeKey,
} from './actions.ts';
import type { Faults, Play } from './faults.ts';
import type { Judge } from './judge.ts';
import type { Call } from './proxy.ts';
import type { TrackedKey } from './rules.ts';

const steps = {
  create: writeKey,
  move: (judge: Judge, key: TrackedKey) => writeHolder(judge, key, 'bob'),
  delete: writeDeletion,
};
type Step = Play['step'];

/** Before the step, before a request, after a change, or after the change that finishes the step. */
type Moment = 'start' | 'request' | 'change' | 'finish';

export interface Fault {
  readonly moments: readonly Moment[];
  /** The default is all of them. */
  readonly steps?: readonly Step[];
  /** Limits the moment `request` to some requests. */
  matches?(call: Call): boolean;
  /** Has the proxy's turn. */
  inject?(judge: Judge, key: TrackedKey): void | Promise<void>;
  /** Whether the controller gets an error in place of that request's response. */
  readonly failsRequest?: boolean;
  /** Changes the Key after `inject` has killed the controller. Has the proxy's turn. */
  whileDown?(judge: Judge, key: TrackedKey): Promise<void>;
  /** Changes the Key once the step is finished, while the fault lasts. Has the proxy's turn. */
  afterStep?(judge: Judge, key: TrackedKey): Promise<void>;
}

/** Ends the sweep for a controller that never repeats itself. The model solution has about six. */
const maxPointsPerStep = 60;
/** Long enough for the pass that a controller's own last write causes. */
const echoMs = 100;

/** Begins with `first`, the play that failed last time. */
export async function sweep(judge: Judge, fault: Fault, first?: Play): Promise<void> {
  if (first) await play(judge, fault, first.step, (point) => point === first.point);
  for (const step of fault.steps ?? (Object.keys(steps) as Step[])) {
    const tried = new Set<string>();
    while (tried.size < maxPointsPerStep) {
      const point = await play(judge, fault, step, (each) => !tried.has(each));
      if (!point) break;
      tried.add(point);
    }
  }
}

/** Injects the fault at the first point that is due, and returns that point if there was one. */
async function play(
  judge: Judge,
  fault: Fault,
  step: Step,
  isDue: (point: string) => boolean,
): Promise<string | undefined> {
  const key = await prepareStep(judge, step);
  let injectedAt: string | undefined;
  let hasEndedStep = false;
  const reach = async (moment: Moment, place = ''): Promise<boolean> => {
    const point = `${moment} ${place}`.trim();
    if (injectedAt || !fault.moments.includes(moment) || !isDue(point)) return true;
    injectedAt = point;
    judge.play = { step, point };
    judge.hasInjected = true;
    await fault.inject?.(judge, key);
    hasEndedStep = moment !== 'start' && !judge.shop.findUnfinished();
    return !fault.failsRequest;
  };
  await judge.proxy.inTurn(async () => {
    await reach('start');
    await steps[step](judge, key);
    judge.faults = findPoints(judge, key, fault, reach);
  });
  await judge.settle(() => !judge.isRunning);
  if (!judge.isRunning) {
    await judge.proxy.inTurn(async () => fault.whileDown?.(judge, key));
    restartController(judge);
    await judge.settle();
  }
  if (injectedAt && fault.afterStep) {
    await judge.proxy.inTurn(() => fault.afterStep!(judge, key));
    await judge.settle();
  }
  // There was no work left to wait for, but the controller's reaction may still break a rule.
  if (hasEndedStep) await judge.rest();
  await finishKeys(judge);
  judge.onPlayed();
  return injectedAt;
}

/** Requests from the controller's start or from an earlier step mustn't use up this step's points. */
async function prepareStep(judge: Judge, step: Step): Promise<TrackedKey> {
  if (step === 'create' && judge.counts.changes === 0) {
    await prepareKey(judge);
    await finishKeys(judge);
  }
  const key = step === 'create' ? judge.shop.track('ada') : await prepareKey(judge);
  await judge.rest(echoMs);
  return key;
}

/**
 * Names each point so that it has the same name in the next play. Counting requests wouldn't do,
 * because a controller that polls sends any number of them. So a request is named after what it
 * asks for, how many changes came before it, and how many different requests since the last change.
 */
function findPoints(
  judge: Judge,
  key: TrackedKey,
  fault: Fault,
  reach: (moment: Moment, place: string) => Promise<boolean>,
): Faults {
  let changes = 0;
  const requests = new Set<string>();
  return {
    before(call) {
      if (!judge.shop.findUnfinished() || fault.matches?.(call) === false) return true;
      const { verb, resource, target } = call;
      const request = `${verb} ${resource} ${target.replace(key.name, '*')}`;
      const place = `${changes}.${requests.size} ${request}`;
      requests.add(request);
      return reach('request', place);
    },
    after() {
      requests.clear();
      return reach(judge.shop.findUnfinished() ? 'change' : 'finish', String(++changes));
    },
  };
}
