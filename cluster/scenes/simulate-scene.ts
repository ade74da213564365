import type { Pod } from 'course/kit';
import type { Mismatch, Scene } from '#scene';
import type { ClusterPicture } from '#simulation';
import { joinSentences, t } from '../../text/messages.ts';
import { type Core, SimulatedBackend } from '../client/simulated-backend.ts';
import type { LiveClusterOptions } from '../kubernetes/live/live-cluster.ts';
import {
  createUnfinishedEnd,
  describeReferences,
  describeTakeover,
  formatSteps,
} from './describe-fallback.ts';
import { performScene } from './perform-scene.ts';
import { performStandalone } from './perform-standalone.ts';
import type { InstrumentedFile, Task } from './reference-fallback.ts';
import type { SceneConnection } from './scene-connection.ts';
import {
  describeMismatch,
  type SceneEnd,
  type SceneEvent,
  type VerdictSteps,
} from './scene-event.ts';
import { SceneMachine } from './scene-machine.ts';

/**
 * A fresh simulated cluster that runs the learner's file. It must have been started with the
 * scene's `lags`.
 */
export interface SceneCluster
  extends Pick<LiveClusterOptions, 'now' | 'nodes'>,
    Pick<SceneConnection, 'call'> {
  readonly core: Core;
  readonly adminToken: string;
}

/** Everything needed to play a scene, possibly more than once. */
export interface SceneSetup
  extends Pick<InstrumentedFile, 'standIns' | 'isUnwritten' | 'firstTask'>,
    VerdictSteps {
  /**
   * Starts a cluster. With `isReference`, the reference solution replaces the whole file, and its
   * calls are recorded instead.
   */
  open(isReference: boolean): Promise<SceneCluster>;
  /**
   * Like `open`, but without a cluster. If this is set, a scene with a `standalone` part plays only
   * that part.
   */
  openStandalone?(isReference: boolean): Promise<SceneCluster['call']>;
  /** The files have passed, but no live cluster is available. The scene ends as it would on one. */
  readonly hasPassed?: boolean;
  /** Maps a stack trace to a line in the learner's file. */
  locate(stack: string): { readonly file: string; readonly line: number } | null;
}

/** The port that the `web` image listens on. */
const webPort = 8080;
/** The fake random source returns each of this many values once, and then repeats. */
const randomCycleLength = 24;

/** Receives every event of a scene except its end. */
export type OnEvent = (event: SceneEvent) => void;

/**
 * Plays a scene (a narrated demo of the learner's code) on a simulated cluster and returns its end
 * event. It doesn't depend on the host, so it also runs in a browser.
 *
 * A scene is a series of acts, each starting with a `step` event. It never fails because an
 * exercise step isn't written yet. The reference solution fills in for individual functions
 * (`standIns`) where it can. Where that isn't enough, the scene is replayed with the whole
 * reference solution and shown from the current act on. The exception is a script in `before`,
 * which is there to show what the next step fixes.
 */
export async function simulateScene(
  scene: Scene,
  setup: SceneSetup,
  onEvent: OnEvent,
): Promise<SceneEnd> {
  if (setup.hasPassed) return simulatePassed(scene, setup, onEvent);
  const { standIns, isUnwritten, firstTask, failingStep, nextStep } = setup;
  const replayWithReference = async (missing: Task, actsShown: number, next: Task) => {
    const text = describeTakeover(missing, actsShown);
    onEvent({ kind: 'preparing', text, cast: { standIns: 'all' } });
    let act = 0;
    const { end } = await playOnce(scene, setup, true, (event) => {
      if (event.kind === 'step' ? ++act > actsShown : act >= actsShown)
        onEvent(asReference(event, scene));
    });
    return end.outcome === 'right' ? createUnfinishedEnd(next, failingStep) : end;
  };
  if (isUnwritten) return replayWithReference(firstTask, 0, firstTask);

  const script = nextStep === undefined ? undefined : scene.before?.[nextStep];
  const {
    end,
    stack = '',
    blamed = [],
    acts,
    lastAct,
  } = script
    ? // Such a script never gets to a step that the reference solution would fill in.
      await playLearnerFile({ ...scene, ...script }, { ...setup, standIns: new Map() }, onEvent)
    : await playLearnerFile(scene, setup, onEvent);
  const steps = [...standIns.values()].flat();
  const blamesOnlyUnwritten = !script && blamed.every((step) => steps.includes(step));
  const missing = findUnimplemented(stack) ?? (blamesOnlyUnwritten ? blamed[0] : undefined);
  const missingSteps = typeof missing === 'number' ? [...steps, missing] : steps;
  const next = missingSteps.length > 0 ? Math.min(...missingSteps) : missing;
  if (missing) return replayWithReference(missing, acts, next!);
  for (const event of lastAct) onEvent(event);
  return next && end.outcome === 'right' ? createUnfinishedEnd(next, failingStep) : end;
}

/**
 * Plays the scene with the learner's file, emitting each act once the next one starts. The last act
 * is held back, because it may have to be replayed with the reference solution.
 */
async function playLearnerFile(scene: Scene, setup: SceneSetup, onEvent: OnEvent) {
  const standIns = [...setup.standIns.keys()];
  const text = joinSentences([
    scene.standalone && setup.openStandalone
      ? t('Your file runs on its own.')
      : t('Your file runs on a simulated cluster.'),
    standIns.length > 0
      ? t('The reference solution fills in for {steps}.', { steps: formatSteps(standIns, setup) })
      : '',
  ]);
  onEvent({ kind: 'preparing', text, cast: { standIns } });
  const lastAct: SceneEvent[] = [];
  let acts = 0;
  const played = await playOnce(scene, setup, false, (event) => {
    lastAct.push(event);
    if (event.kind !== 'step') return;
    acts++;
    for (const each of lastAct.splice(0)) onEvent(each);
  });
  return { ...played, acts, lastAct };
}

async function simulatePassed(
  scene: Scene,
  setup: SceneSetup,
  onEvent: OnEvent,
): Promise<SceneEnd> {
  const { references = [] } = scene;
  const text =
    references.length > 0
      ? describeReferences(references)
      : t('Your code runs on a simulated cluster with fake machines.');
  onEvent({ kind: 'preparing', text, cast: { standIns: [] } });
  const { end, sentence } = await playOnce(scene, setup, false, (event) =>
    onEvent(
      event.kind === 'call' && references.includes(event.exercise)
        ? { ...event, stoodIn: 'all', meaning: describeReferences([event.exercise]) }
        : event,
    ),
  );
  return { kind: 'end', ok: sentence !== undefined, text: sentence ?? end.text };
}

/** Returns the task that a NotImplemented error names. The kit's errors are never translated. */
function findUnimplemented(stack: string): Task | undefined {
  const [, step, name] = /not implemented yet: (?:step (\d+)|(.*))/.exec(stack) ?? [];
  return step ? Number(step) : name;
}

/**
 * Explains why a file threw or hung. It shows only the error message and the learner's line, not
 * the whole stack.
 */
function describeStop(stack: string, setup: SceneSetup): string {
  const at = setup.locate(stack);
  const message = stack.split('\n')[0]!.slice(0, 200).replace(/\.$/, '');
  if (message.includes('a loop does not end'))
    return at
      ? t('The loop on line {line} of {file} never ends.', at)
      : t('The loop in your file never ends.');
  if (at)
    return t('Your code threw an error on line {line} of {file}: {message}.', { ...at, message });
  const reason = message.replace(/^(Error|CoreLost): /, '');
  return t("The scene couldn't continue with your file: {reason}.", { reason });
}

async function playOnce(scene: Scene, setup: SceneSetup, isReference: boolean, onEvent: OnEvent) {
  let backend: SimulatedBackend<SceneMachine> | undefined;
  const emit = (event: SceneEvent) => {
    if (event.kind === 'call' && Array.isArray(event.stoodIn))
      event.stoodIn = [formatSteps(event.stoodIn, setup)];
    onEvent(event);
  };
  const perform = async () => {
    if (scene.standalone && setup.openStandalone)
      return (
        (await performStandalone(scene.standalone, await setup.openStandalone(isReference), {
          emit,
        })) ?? ''
      );
    const cluster = await setup.open(isReference);
    backend = new SimulatedBackend(cluster.core, { ...cluster, Machine: SceneMachine });
    await backend.advance(2);
    return performScene(scene, connect(backend, cluster), { emit });
  };
  try {
    const result = await perform();
    const isRight = typeof result === 'string';
    const text = isRight
      ? t('Everything went as expected, but the tests check more than this scene does.')
      : describeMismatch(result, setup.failingStep);
    const end: SceneEnd = { kind: 'end', ok: false, outcome: isRight ? 'right' : 'wrong', text };
    if (isRight) return { end, sentence: result };
    const symptom = isReference ? undefined : describeSymptom(result, scene, setup);
    return { end: symptom ? { ...end, symptom } : end, blamed: result.steps };
  } catch (error) {
    const stack = backend?.failures[0]?.error ?? formatStack(error as Error);
    const text = describeStop(stack, setup);
    const end: SceneEnd = { kind: 'end', ok: false, outcome: 'stopped', text };
    return { end, stack };
  }
}

/** Describes a mismatch without its advice, but only if the next step is what fixes it. */
function describeSymptom(
  { expected, actual, steps }: Mismatch,
  { before }: Scene,
  { nextStep }: VerdictSteps,
): string | undefined {
  if (nextStep === undefined) return undefined;
  const isFixedNext = steps ? steps.includes(nextStep) : before?.[nextStep] !== undefined;
  return isFixedNext ? describeMismatch({ expected, actual }) : undefined;
}

/** Returns the stack with its message first, which only V8 does by default. */
function formatStack(error: Error): string {
  return error.stack?.includes(error.message) ? error.stack : `${error}\n${error.stack}`;
}

function connect(backend: SimulatedBackend<SceneMachine>, cluster: SceneCluster): SceneConnection {
  const authorization = [`Bearer ${cluster.adminToken}`];
  let requestCount = 0;
  const throwOnFault = () => {
    if (backend.failures.length > 0) throw new Error('a component threw an error');
  };
  return {
    namespace: 'scene-0000',
    isSimulated: true,
    call: cluster.call,
    async request(request) {
      const sent =
        'web' in request
          ? { web: { ...request.web, headers: { ...request.web.headers, authorization } } }
          : request;
      const { responses } = await backend.exchange([sent], []);
      throwOnFault();
      return responses[0]!;
    },
    pause: () => backend.advance(0.2).then(throwOnFault),
    async visit(address, port) {
      const random = (((requestCount++ * 7) % randomCycleLength) + 0.5) / randomCycleLength;
      const { dial } = await backend.callCore({ dial: { address, port, dice: random } }, 'dial');
      if (typeof dial === 'string' || dial.port !== webPort) return undefined;
      const pods: Pod[] = JSON.parse((await backend.send('GET', '/api/v1/pods', {})).text).items;
      return pods.find(({ status }) => status?.podIP === dial.address)?.metadata?.name;
    },
  };
}

/** Rewrites an event so that nothing in it is attributed to the learner. */
function asReference(event: SceneEvent, { referenceName }: Scene): SceneEvent {
  const learnerName = event.picture?.parts.find(({ mine }) => mine)?.name;
  const picture: ClusterPicture | undefined =
    event.picture &&
    JSON.parse(JSON.stringify(event.picture), (key, value) => {
      if (key === 'mine') return undefined;
      return referenceName && value === learnerName ? t(referenceName) : value;
    });
  return { ...event, picture, ...(event.kind === 'call' && { stoodIn: 'all' as const }) };
}
