import type { Pod } from 'course/kit';
import { listNames, type Scene } from '#scene';
import type { ClusterPicture } from '#simulation';
import { type Core, SimulatedBackend } from '../client/simulated-backend.ts';
import type { LiveClusterOptions } from '../kubernetes/live/live-cluster.ts';
import { performAlone } from './perform-alone.ts';
import { performScene } from './perform-scene.ts';
import type { SceneConnection } from './scene-connection.ts';
import { type SceneEnd, type SceneEvent, tellMismatch } from './scene-event.ts';
import { SceneMachine } from './scene-machine.ts';
import type { Prompted } from './stand-in.ts';

/** A new cluster with the learner's file in it. It must have begun with the scene's `lags`. */
export interface Theater
  extends Pick<LiveClusterOptions, 'now' | 'nodes'>,
    Pick<SceneConnection, 'call'> {
  readonly core: Core;
  readonly adminToken: string;
}

/** What stays the same when a scene is played a second time. */
export interface Production extends Pick<Prompted, 'standIns' | 'isUnwritten' | 'firstTask'> {
  /** Starts a cluster. With `isReference`, the reference takes the place of the whole file, and has its tap. */
  open(isReference: boolean): Promise<Theater>;
  /** The same without a cluster. Given this, a scene that has `alone` plays only that. */
  openAlone?(isReference: boolean): Promise<Theater['call']>;
  /** The files have passed, and there is no live cluster. The scene ends as it would there. */
  readonly hasPassed?: boolean;
  /** Where a stack leads in the learner's own lines. */
  place(stack: string): { readonly file: string; readonly line: number } | null;
}

/** The port on which the image `web` listens. */
const webPort = 8080;
/** The dice show each of so many values once, and then begin again. */
const throws = 24;

/** Receives each event of a scene except its end. */
export type OnEvent = (event: SceneEvent) => void;

/**
 * Plays a scene on a simulated cluster, and returns its end. It needs nothing of a computer.
 *
 * A scene never fails at a step that isn't written yet. The reference fills in for single functions where it can. Where that
 * isn't enough, it takes over the whole file from the current act on.
 */
export async function simulateScene(
  scene: Scene,
  production: Production,
  onEvent: OnEvent,
): Promise<SceneEnd> {
  if (production.hasPassed) return simulatePassed(scene, production, onEvent);
  const { standIns, isUnwritten, firstTask } = production;
  const takeOver = async (reason: string, actsShown: number, next: string) => {
    const text = `${reason}, so ${actsShown > 0 ? 'the rest of ' : ''}this scene uses the reference solution.`;
    onEvent({ kind: 'preparing', text, cast: { standIns: 'all' } });
    let act = 0;
    const { end } = await attempt(scene, production, true, (event) => {
      if (event.kind === 'step' ? ++act > actsShown : act >= actsShown) onEvent(asReference(event));
    });
    return end.outcome === 'right' ? unfinishedEnd(next) : end;
  };
  if (isUnwritten) return takeOver(`You haven't written ${firstTask} yet`, 0, firstTask);

  const { end, stack, acts, lastAct } = await playOwnFile(scene, production, onEvent);
  const steps = [...standIns.values()].flat();
  const thrown = /not implemented yet: (step \d+|.*)/.exec(stack ?? '')?.[1];
  const blamed = end.outcome === 'wrong' ? findSteps(end.text) : [];
  const isGap = blamed.length > 0 && blamed.every((step) => steps.includes(step));
  const missing = thrown ?? (isGap ? `step ${blamed[0]}` : undefined);
  const open = [...steps, ...findSteps(missing ?? '')];
  const next = open.length > 0 ? `step ${Math.min(...open)}` : missing;
  if (missing) return takeOver(`You haven't written ${missing} yet`, acts, next!);
  for (const event of lastAct) onEvent(event);
  return next && end.outcome === 'right' ? unfinishedEnd(next) : end;
}

/** Passes on each act once the next one begins. The last act is held back, because the reference may have to replay it. */
async function playOwnFile(scene: Scene, production: Production, onEvent: OnEvent) {
  const standIns = [...production.standIns.keys()];
  const how = scene.standalone && production.openAlone ? 'on its own' : 'on a simulated cluster';
  const text = `Your file runs ${how}.${standIns.length > 0 ? ` The reference solution fills in for ${nameSteps(standIns, production)}.` : ''}`;
  onEvent({ kind: 'preparing', text, cast: { standIns } });
  const lastAct: SceneEvent[] = [];
  let acts = 0;
  const played = await attempt(scene, production, false, (event) => {
    lastAct.push(event);
    if (event.kind !== 'step') return;
    acts++;
    for (const each of lastAct.splice(0)) onEvent(each);
  });
  return { ...played, acts, lastAct };
}

async function simulatePassed(
  scene: Scene,
  production: Production,
  onEvent: OnEvent,
): Promise<SceneEnd> {
  const text = 'Your code runs on a simulated cluster with fake machines.';
  onEvent({ kind: 'preparing', text, cast: { standIns: [] } });
  const { end, sentence } = await attempt(scene, production, false, onEvent);
  return { kind: 'end', ok: sentence !== undefined, text: sentence ?? end.text };
}

function unfinishedEnd(next: string): SceneEnd {
  const text = `The reference solution filled in for the code you haven't written yet. Write ${next}, then watch again.`;
  return { kind: 'end', ok: false, outcome: 'right', text };
}

/** The numbers of the exercise's steps that a text names. */
function findSteps(text: string): number[] {
  return [...text.matchAll(/\bstep (\d+)/g)].map(([, number]) => Number(number));
}

/** `steps 2, 3 and 7`, or `steps 2 to 7`. A function that names no step is called by its name. */
function nameSteps(functions: readonly string[], { standIns }: Production): string {
  const steps = [...new Set(functions.flatMap((each) => standIns.get(each) ?? []))];
  const [first, ...later] = steps.sort((a, b) => a - b).map(String);
  const others = functions.filter((each) => !standIns.get(each)?.length);
  const head = first ? [`${later.length > 0 ? 'steps' : 'step'} ${first}`] : [];
  const isRun = later.length > 1 && steps.at(-1)! - steps[0]! === later.length;
  return listNames([...(isRun ? [`${head} to ${later.at(-1)}`] : [...head, ...later]), ...others]);
}

/** The end of a scene whose file has thrown or does not end. Of the stack, it tells only the message and the learner's line. */
function tellStop(stack: string, production: Production): SceneEnd {
  const at = production.place(stack);
  const where = at ? `line ${at.line} of ${at.file}` : undefined;
  const message = stack.split('\n')[0]!.slice(0, 200).replace(/\.$/, '');
  const text = message.includes('a loop does not end')
    ? `The loop ${where ? `on ${where}` : 'in your file'} never ends.`
    : where
      ? `Your code threw an error on ${where}: ${message}.`
      : `The scene couldn't continue with your file: ${message.replace(/^(Error|CoreLost): /, '')}.`;
  return { kind: 'end', ok: false, outcome: 'stopped', text };
}

async function attempt(
  scene: Scene,
  production: Production,
  isReference: boolean,
  onEvent: OnEvent,
) {
  let backend: SimulatedBackend<SceneMachine> | undefined;
  const tell = (event: SceneEvent) => {
    if (event.kind === 'call' && Array.isArray(event.stoodIn))
      event.stoodIn = [nameSteps(event.stoodIn, production)];
    onEvent(event);
  };
  const perform = async () => {
    if (scene.standalone && production.openAlone)
      return (
        (await performAlone(scene.standalone, await production.openAlone(isReference), { tell })) ??
        ''
      );
    const theater = await production.open(isReference);
    backend = new SimulatedBackend(theater.core, { ...theater, Machine: SceneMachine });
    await backend.pass(2);
    return performScene(scene, connect(backend, theater), { tell });
  };
  try {
    const last = await perform();
    const isRight = typeof last === 'string';
    const text = isRight
      ? 'Everything went as expected, but the tests check more than this scene does.'
      : tellMismatch(last);
    const end: SceneEnd = { kind: 'end', ok: false, outcome: isRight ? 'right' : 'wrong', text };
    return { end, sentence: isRight ? last : undefined };
  } catch (error) {
    const stack = backend?.faults[0]?.error ?? tellStack(error as Error);
    return { end: tellStop(stack, production), stack };
  }
}

/** Only in V8 does a stack begin with the message. */
function tellStack(error: Error): string {
  return error.stack?.includes(error.message) ? error.stack : `${error}\n${error.stack}`;
}

function connect(backend: SimulatedBackend<SceneMachine>, theater: Theater): SceneConnection {
  const authorization = [`Bearer ${theater.adminToken}`];
  let thrown = 0;
  const stopAtFault = () => {
    if (backend.faults.length > 0) throw new Error('a component threw an error');
  };
  return {
    namespace: 'scene-0000',
    isSimulated: true,
    call: theater.call,
    async ask(request) {
      const sent =
        'web' in request
          ? { web: { ...request.web, headers: { ...request.web.headers, authorization } } }
          : request;
      const { responses } = await backend.exchange([sent], []);
      stopAtFault();
      return responses[0]!;
    },
    pause: () => backend.pass(0.2).then(stopAtFault),
    async visit(address, port) {
      const dice = (((thrown++ * 7) % throws) + 0.5) / throws;
      const { dial } = await backend.ask({ dial: { address, port, dice } }, 'dial');
      if (typeof dial === 'string' || dial.port !== webPort) return undefined;
      const pods: Pod[] = JSON.parse((await backend.send('GET', '/api/v1/pods', {})).text).items;
      return pods.find(({ status }) => status?.podIP === dial.address)?.metadata?.name;
    },
  };
}

/** Nothing in it is the learner's. */
function asReference(event: SceneEvent): SceneEvent {
  const picture: ClusterPicture | undefined =
    event.picture &&
    JSON.parse(JSON.stringify(event.picture), (key, value) => {
      if (key === 'mine') return undefined;
      return typeof value === 'string' ? value.replace(/^your /, 'the ') : value;
    });
  return { ...event, picture, ...(event.kind === 'call' && { stoodIn: 'all' as const }) };
}
