import { ApiError } from 'course/kit';
import type { Exercise } from '../../exercises/index.ts';
import { getSandboxReport, suggestIsolation } from '../../grader/hosting.ts';
import { component } from '../kubernetes/components/scheduler/component.ts';
import { LearnerFileCache } from '../supervisor/learner-file-cache.ts';
import { type WatchPartsOptions, watchParts } from '../supervisor/saves/watch-parts.ts';
import { backOffMs, sleepUnlessAborted } from './back-off.ts';
import { Dispatcher } from './dispatcher.ts';
import { FilteredClient } from './filtered-client.ts';
import { Mirror } from './mirror.ts';
import { type Connection, KubeconfigError, readKubeconfig } from './read-kubeconfig.ts';
import { Reflector } from './reflector.ts';
import { NoConsentError, schedulerName } from './request-filter.ts';
import { SandboxedScheduler } from './sandboxed-scheduler.ts';
import { fixes, messages } from './wording.ts';

/** Options for `cluster join`, which runs the learner's scheduler against a real cluster. */
export interface JoinOptions {
  readonly kubeconfig: string;
  readonly context?: string | undefined;
  readonly namespace: string;
  readonly catalog: readonly Exercise[];
  /**
   * The exercises that use the learner's file. Those that aren't part of the scheduler are ignored.
   */
  readonly own: readonly string[];
  /** The exercises in `own` that stay in use even if they fail. */
  readonly pinned?: readonly string[];
  /** The workspace to watch for saved files, or null to use only reference solutions. */
  readonly root: string | null;
  readonly grade?: WatchPartsOptions['grade'];
  readonly print: (text: string) => void;
  /** Stops the scheduler when aborted. */
  readonly signal: AbortSignal;
}

/** Explains why the scheduler can't join or had to disconnect, and how to fix it. */
export interface JoinProblem {
  readonly message: string;
  readonly fix: string;
}

/** The scheduler's exercises, except for those that delete Pods or write ResourceClaims. */
const joinedParts: readonly string[] = component.parts.filter(
  (id) => id !== 'scheduler/preemption' && id !== 'scheduler/device-allocation',
);

const idleMs = 100;
const consentIntervalMs = 5000;

/**
 * Runs the learner's scheduler against a real cluster until the signal aborts. A Reflector keeps a
 * Mirror (a local copy of nodes and Pods) up to date, and a Dispatcher passes its changes to the
 * sandboxed scheduler and carries out the bindings. The namespace must opt in with a label. Returns
 * the problem if it had to stop earlier.
 */
export async function join(options: JoinOptions): Promise<JoinProblem | undefined> {
  let connection: Connection | undefined;
  try {
    connection = readKubeconfig(options.kubeconfig, options.context);
    options.signal.addEventListener('abort', connection.close);
    const client = new FilteredClient(connection, options.namespace);
    const problem = await checkAccess(client, connection.server, options.signal);
    if (options.signal.aborted) return undefined;
    if (problem) return problem;
    options.print(messages.joined(connection.server, options.namespace));
    await runScheduler(client, options);
    return void options.print(messages.disconnected);
  } catch (error) {
    if (error instanceof KubeconfigError) return error;
    if (!(error instanceof NoConsentError)) throw error;
    return { message: error.message, fix: fixes.consent(error.lacks, options) };
  } finally {
    connection?.close();
  }
}

/**
 * Checks that nodes and Pods can be listed. Only a 429 is retried, because a server that's
 * unreachable at startup is probably the wrong one.
 */
async function checkAccess(
  client: FilteredClient,
  server: string,
  signal: AbortSignal,
  attempt = 1,
): Promise<JoinProblem | undefined> {
  try {
    for (const resource of ['nodes', 'pods'])
      await client.call({ verb: 'list', resource, query: { limit: 1 } });
    return undefined;
  } catch (error) {
    if (error instanceof NoConsentError) throw error;
    if (error instanceof ApiError && error.code === 429 && attempt < 5 && !signal.aborted) {
      await sleepUnlessAborted(backOffMs(attempt), signal);
      return checkAccess(client, server, signal, attempt + 1);
    }
    const isDenied = error instanceof ApiError && [401, 403].includes(error.code);
    const fix = isDenied ? fixes.permissions : fixes.server;
    return { message: messages.noAccess(server, error as Error), fix };
  }
}

async function runScheduler(client: FilteredClient, options: JoinOptions): Promise<void> {
  const { namespace, print } = options;
  const mirror = new Mirror();
  const reflector = new Reflector(client, mirror, print);
  const dispatcher = new Dispatcher({ namespace, client, mirror, print });
  const { scheduler, close } = openScheduler(options, dispatcher);
  const stopper = new AbortController();
  const signal = AbortSignal.any([options.signal, stopper.signal]);
  signal.addEventListener('abort', () => scheduler.close());
  try {
    await Promise.all([
      reflector.run(signal),
      pollConsent(client, signal),
      repeat(signal, async () =>
        reflector.isSynced ? takeTurn(scheduler, mirror, dispatcher) : idleMs,
      ),
    ]);
  } finally {
    stopper.abort();
    await close();
  }
}

function openScheduler({ catalog, root, print, ...options }: JoinOptions, dispatcher: Dispatcher) {
  const exercises = catalog.filter(({ id }) => joinedParts.includes(id));
  const learnerIds = joinedParts.filter((id) => options.own.includes(id));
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
    print(problem ? messages.fileRejected(file, problem) : messages.fileLoaded(file));
  const partWatcher = root
    ? watchParts({
        exercises,
        root,
        files,
        core: scheduler,
        pinned: options.pinned,
        grade: options.grade,
        report,
        reportDropped: report,
      })
    : undefined;
  print(messages.parts(joinedParts, learnerIds));
  if (root && getSandboxReport().strength !== 'bubblewrap')
    print(messages.weakSandbox(suggestIsolation()));
  print(messages.waiting(schedulerName));
  return { scheduler, close: async () => partWatcher?.stop() };
}

/** Runs one scheduling turn. Returns the delay in milliseconds before the next one. */
async function takeTurn(scheduler: SandboxedScheduler, mirror: Mirror, dispatcher: Dispatcher) {
  try {
    if (await scheduler.ensureRunning()) mirror.replayAll();
    const decision = await scheduler.turn(await dispatcher.collectChanges());
    if (await dispatcher.report(decision)) scheduler.recordSuccess();
    return decision ? 0 : idleMs;
  } catch (error) {
    await dispatcher.report(undefined);
    return scheduler.recordFailure(error as Error);
  }
}

/**
 * Rechecks the namespace's opt-in periodically. The filter checks before each write, but an idle
 * scheduler must disconnect too.
 */
function pollConsent(client: FilteredClient, signal: AbortSignal): Promise<void> {
  return repeat(signal, async () => {
    await client.checkConsent().catch((error) => {
      if (error instanceof NoConsentError) throw error;
    });
    return consentIntervalMs;
  });
}

/**
 * Runs `step` until the signal aborts. Each call returns the delay in milliseconds before the next.
 */
async function repeat(signal: AbortSignal, step: () => Promise<number>): Promise<void> {
  while (!signal.aborted) await sleepUnlessAborted(await step(), signal);
}
