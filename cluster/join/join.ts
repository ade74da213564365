import { ApiError } from 'course/kit';
import type { Exercise } from '../../exercises/index.ts';
import { getSandboxReport } from '../../grader/hosting.ts';
import { component } from '../kubernetes/components/scheduler/component.ts';
import { LearnerFileCache } from '../supervisor/learner-file-cache.ts';
import { watchParts } from '../supervisor/saves/watch-parts.ts';
import { backOffMs, sleepUnlessAborted } from './back-off.ts';
import { Dispatcher } from './dispatcher.ts';
import { FilteredClient } from './filtered-client.ts';
import { Mirror } from './mirror.ts';
import { type Connection, KubeconfigError, readKubeconfig } from './read-kubeconfig.ts';
import { Reflector } from './reflector.ts';
import { NoConsentError, schedulerName } from './request-filter.ts';
import { SandboxedScheduler } from './sandboxed-scheduler.ts';
import { fixes, says } from './wording.ts';

/** Whose scheduler joins which cluster. */
export interface JoinRequest {
  readonly kubeconfig: string;
  readonly context?: string | undefined;
  readonly namespace: string;
  readonly catalog: readonly Exercise[];
  /** The exercises whose files are the learner's. Those that a joined scheduler does not need are ignored. */
  readonly own: readonly string[];
  /** The workspace whose saves are followed; null for references only. */
  readonly root: string | null;
  readonly print: (text: string) => void;
  /** Ends it. */
  readonly signal: AbortSignal;
}

/** Why a scheduler cannot join, or cannot stay, and what to do. */
export interface JoinProblem {
  readonly message: string;
  readonly fix: string;
}

/** Preemption deletes Pods, so it is left out. */
const joinedParts: readonly string[] = component.parts.filter(
  (id) => id !== 'scheduler/preemption',
);

const idleMs = 100;
const consentEveryMs = 5000;

/** Runs the scheduler in a real cluster, until the signal or a problem. */
export async function join(request: JoinRequest): Promise<JoinProblem | undefined> {
  let connection: Connection | undefined;
  try {
    connection = readKubeconfig(request.kubeconfig, request.context);
    request.signal.addEventListener('abort', connection.close);
    const client = new FilteredClient(connection, request.namespace);
    const problem = await tryAccess(client, connection.server, request.signal);
    if (request.signal.aborted) return undefined;
    if (problem) return problem;
    request.print(says.joined(connection.server, request.namespace));
    await work(client, request);
    return void request.print(says.left);
  } catch (error) {
    if (error instanceof KubeconfigError) return error;
    if (!(error instanceof NoConsentError)) throw error;
    return { message: error.message, fix: fixes.consent(error.lacks, request) };
  } finally {
    connection?.close();
  }
}

/** A server that is away at the start is most probably the wrong one, so it is not waited for. A busy one is. */
async function tryAccess(
  client: FilteredClient,
  server: string,
  signal: AbortSignal,
  tries = 1,
): Promise<JoinProblem | undefined> {
  try {
    for (const resource of ['nodes', 'pods'])
      await client.call({ verb: 'list', resource, query: { limit: 1 } });
    return undefined;
  } catch (error) {
    if (error instanceof NoConsentError) throw error;
    if (error instanceof ApiError && error.code === 429 && tries < 5 && !signal.aborted) {
      await sleepUnlessAborted(backOffMs(tries), signal);
      return tryAccess(client, server, signal, tries + 1);
    }
    const isRefused = error instanceof ApiError && [401, 403].includes(error.code);
    const fix = isRefused ? fixes.rights : fixes.server;
    return { message: says.noAccess(server, error as Error), fix };
  }
}

async function work(client: FilteredClient, request: JoinRequest): Promise<void> {
  const { namespace, print } = request;
  const mirror = new Mirror();
  const reflector = new Reflector(client, mirror, print);
  const dispatcher = new Dispatcher({ namespace, client, mirror, print });
  const { scheduler, close } = openScheduler(request, dispatcher);
  const ended = new AbortController();
  const signal = AbortSignal.any([request.signal, ended.signal]);
  signal.addEventListener('abort', () => scheduler.close());
  try {
    await Promise.all([
      reflector.run(signal),
      keepConsent(client, signal),
      repeat(signal, async () =>
        reflector.isCurrent ? takeTurn(scheduler, mirror, dispatcher) : idleMs,
      ),
    ]);
  } finally {
    ended.abort();
    await close();
  }
}

function openScheduler({ catalog, root, print, ...request }: JoinRequest, dispatcher: Dispatcher) {
  const exercises = catalog.filter(({ id }) => joinedParts.includes(id));
  const learnerIds = joinedParts.filter((id) => request.own.includes(id));
  const files = new LearnerFileCache(root ?? '.');
  const serve = (call: unknown) => dispatcher.serve(call);
  const scheduler = new SandboxedScheduler({
    exercises,
    learnerIds,
    files,
    schedulerName,
    serve,
    print,
  });
  const report = ({ file }: Exercise, problem?: string) =>
    print(problem ? says.notTaken(file, problem) : says.taken(file));
  const saves = root ? watchParts({ exercises, root, files, core: scheduler, report }) : undefined;
  print(says.parts(joinedParts, learnerIds));
  if (root && getSandboxReport().strength !== 'bubblewrap') print(says.weakBox);
  print(says.waiting(schedulerName));
  return { scheduler, close: async () => saves?.stop() };
}

/** Gives how long to rest before the next turn. */
async function takeTurn(scheduler: SandboxedScheduler, mirror: Mirror, dispatcher: Dispatcher) {
  try {
    if (await scheduler.ensureRunning()) mirror.rewind();
    const decision = await scheduler.turn(await dispatcher.collectChanges());
    if (await dispatcher.report(decision)) scheduler.recordSuccess();
    return decision ? 0 : idleMs;
  } catch (error) {
    await dispatcher.report(undefined);
    return scheduler.recordFailure(error as Error);
  }
}

/** The fence asks before each write, but a scheduler that has nothing to do must leave, too. */
function keepConsent(client: FilteredClient, signal: AbortSignal): Promise<void> {
  return repeat(signal, async () => {
    await client.checkConsent().catch((error) => {
      if (error instanceof NoConsentError) throw error;
    });
    return consentEveryMs;
  });
}

/** `step` gives how long to rest after it. */
async function repeat(signal: AbortSignal, step: () => Promise<number>): Promise<void> {
  while (!signal.aborted) await sleepUnlessAborted(await step(), signal);
}
