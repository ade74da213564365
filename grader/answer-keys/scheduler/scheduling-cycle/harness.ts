import { keyOf, type Node, type Pod, type SchedulerPlugin, seededRandom } from 'course/kit';
import { type Assertion, expect } from 'vitest';
import { Scheduler, type SchedulerOptions } from '#exercise/scheduler/scheduling-cycle';
import { attachCalls, callAll } from '#suite';
import { node, pod, shortKey } from './objects.ts';

/** The learner's scheduler class or the reference solution's. */
type SchedulerConstructor = new (options: SchedulerOptions) => Pick<Scheduler, keyof Scheduler>;

type Call = [method: keyof Scheduler, ...args: unknown[]];

/** Drives a scheduler and keeps a short log of the calls, which is shown if a test fails. */
export class SchedulerHarness {
  /** Every call to `bind`, formatted as `web to n1`. */
  readonly bindings: string[] = [];
  readonly #scheduler: InstanceType<SchedulerConstructor>;
  readonly #calls: string[] = [];

  /**
   * `bindError` returns the error that the apiserver throws when the named Pod is bound, if any.
   */
  constructor(
    plugins: readonly SchedulerPlugin[],
    bindError?: (name: string) => Error | undefined,
    SchedulerClass: SchedulerConstructor = Scheduler,
  ) {
    const bind = (bound: Pod, nodeName: string) => {
      const name = shortKey(bound);
      this.bindings.push(`${name} to ${nodeName}`);
      const error = bindError?.(name);
      const outcome = error ? ` -> threw ${error.name}: ${error.message}` : '';
      this.#calls.push(`  your code called bind(${name}, ${nodeName})${outcome}`);
      if (error) throw error;
    };
    attachCalls(() => this.#calls);
    this.#calls.push(`new Scheduler({ plugins: [${plugins.map(({ name }) => name).join(', ')}] })`);
    this.#scheduler = new SchedulerClass({ plugins, random: seededRandom(1), bind });
  }

  addNodes(...names: string[]): void {
    const isMany = names.length > 5;
    const logged = isMany ? [`${names[0]} to ${names.at(-1)}, one by one`] : names;
    this.#calls.push(...logged.map((each) => `nodeChanged(${each})`));
    this.#callEach(names.map((name) => ['nodeChanged', node(name)]));
  }

  /**
   * Adds a node that has more than a name and labels. `description` summarizes the extra fields for
   * the log.
   */
  addCustomNode(customNode: Node, description: string): void {
    this.#calls.push(`nodeChanged(${keyOf(customNode)}, ${description})`);
    this.#scheduler.nodeChanged(customNode);
  }

  changeNode(name: string, labels?: Record<string, string>): void {
    const labelTexts = Object.entries(labels ?? {}).map(([key, value]) => ` ${key}=${value}`);
    this.#calls.push(`nodeChanged(${name}${labelTexts.join('')})`);
    this.#scheduler.nodeChanged(node(name, labels));
  }

  deleteNode(name: string): void {
    this.#calls.push(`nodeDeleted(${name})`);
    this.#scheduler.nodeDeleted(node(name));
  }

  /** Adds unassigned Pods, one per millisecond starting at `now`. */
  addPods(now: number, ...names: string[]): void {
    this.#calls.push(...names.map((name, i) => `podChanged(${name}, ${now + i})`));
    this.#callEach(names.map((name, i) => ['podChanged', pod(name), now + i]));
  }

  changePod(changed: Pod, now = 0): void {
    this.#calls.push(`podChanged(${describePod(changed)}, ${now})`);
    this.#scheduler.podChanged(changed, now);
  }

  deletePod(name: string): void {
    this.#calls.push(`podDeleted(${name})`);
    this.#scheduler.podDeleted(pod(name));
  }

  schedule(now: number): unknown {
    return this.#callAndLog(`scheduleOne(${now})`, () => this.#scheduler.scheduleOne(now));
  }

  bind(now: number): unknown {
    return this.#callAndLog(`bindOne(${now})`, () => this.#scheduler.bindOne(now));
  }

  /** Calls `scheduleOne` and `bindOne` repeatedly, 10 seconds apart, starting at time 0. */
  repeatCycle(times: number): void {
    const logIndex = this.#calls.push(
      `scheduleOne(now) and bindOne(now), ${times} times, 10 seconds apart`,
    );
    const timestamps = Array.from({ length: times }, (_, i) => i * 10_000);
    this.#callEach(
      timestamps.flatMap((now): Call[] => [
        ['scheduleOne', now],
        ['bindOne', now],
      ]),
    );
    // Log only the first binding, since the others look the same.
    this.#calls.splice(logIndex + 1);
  }

  /** Drops the calls so far from the log, to leave room for the ones that matter. */
  clearLog(): void {
    this.#calls.length = 0;
  }

  /** Returns the Pods on each node, as the scheduler sees them. */
  podsByNode(): Record<string, string[]> {
    const infos = this.#scheduler.nodeInfos();
    return Object.fromEntries(
      infos.map(({ node: { metadata }, pods }) => [
        metadata?.name ?? '',
        pods.map(shortKey).sort(),
      ]),
    );
  }

  /** Makes one attempt, and starts an assertion about its outcome. */
  expectSchedule(now: number, note: string): Assertion {
    const outcome = outcomeOrError(() => this.schedule(now), 'PluginError');
    return expect(outcome, `${note}. Compared: the result of the last call, scheduleOne(${now})`);
  }

  /** Sends the next binding, and starts an assertion about its outcome. */
  expectBind(now: number, note: string): Assertion {
    const outcome = outcomeOrError(() => this.bind(now), 'ApiError');
    return expect(outcome, `${note}. Compared: the result of the last call, bindOne(${now})`);
  }

  expectPodsByNode(expected: Record<string, string[]>, note: string): void {
    expect(this.podsByNode(), `${note}. Compared: the Pods on each node in nodeInfos()`).toEqual(
      expected,
    );
  }

  expectBindings(expected: string[], note: string): void {
    expect(this.bindings, `${note}. Compared: your calls to bind`).toEqual(expected);
  }

  #callEach(calls: readonly Call[]): void {
    callAll(calls.map(([method, ...args]) => ({ on: this.#scheduler, method, args })));
  }

  #callAndLog(call: string, invoke: () => unknown): unknown {
    const logIndex = this.#calls.push(call) - 1;
    try {
      const outcome = invoke();
      this.#calls[logIndex] +=
        ` -> ${outcome === undefined ? 'undefined' : describeOutcome(outcome)}`;
      return outcome;
    } catch (error) {
      this.#calls[logIndex] += ` -> threw ${error}`;
      throw error;
    }
  }
}

/**
 * Returns the call's outcome, or a description of the named error if it escapes. If that error
 * propagated, the failure would lose its note and point at a line that may be correct.
 */
function outcomeOrError(call: () => unknown, errorName: string): unknown {
  try {
    return call();
  } catch (error) {
    if ((error as Error | undefined)?.name !== errorName) throw error;
    return `no result, because the ${errorName} was thrown to the caller`;
  }
}

function describePod(subject: Pod): string {
  const { metadata, spec, status } = subject;
  const details = [
    spec?.nodeName && `on ${spec.nodeName}`,
    spec?.priority !== undefined && `priority ${spec.priority}`,
    status?.phase,
    metadata?.deletionTimestamp && 'being deleted',
  ].filter(Boolean);
  return [shortKey(subject), ...details].join(' ');
}

function describeOutcome(outcome: unknown): string {
  return (
    JSON.stringify(outcome)
      ?.replace(/"(\w+)":/g, ' $1: ')
      .replace(/\}$/, ' }') ?? '?'
  );
}

/** Returns the expected outcome for a Pod that was placed on a node. */
export function placed(key: string, nodeName: string): object {
  return { pod: keyOf(pod(key)), nodeName };
}

/** Returns the expected outcome for a Pod that fits on no node. */
export function unschedulable(key: string, message: string): object {
  return { pod: keyOf(pod(key)), reason: 'Unschedulable', message };
}

/** Returns the expected outcome for an attempt that ended in an error. */
export function failed(key: string, message: string): object {
  return { pod: keyOf(pod(key)), reason: 'SchedulerError', message };
}

/**
 * Formats the error that `work` throws, or returns a message that tells the learner nothing was
 * thrown.
 */
export function thrownBy(work: () => unknown): string {
  try {
    work();
  } catch (error) {
    return `${(error as Error).name}: ${(error as Error).message}`;
  }
  return 'nothing was thrown';
}
