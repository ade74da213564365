import { keyOf, type Node, type Pod, type SchedulerPlugin, seededRandom } from 'course/kit';
import { Scheduler, type SchedulerOptions } from '#exercise/scheduler/scheduling-cycle';
import { attachCalls, callAll } from '#suite';
import { node, pod, shortKey } from './objects.ts';

/** The learner's scheduler, or the reference. */
type AnyScheduler = new (options: SchedulerOptions) => Pick<Scheduler, keyof Scheduler>;

type Call = [method: keyof Scheduler, ...args: unknown[]];

/** A scheduler and what it hears. If a test fails, it shows these calls in few words. */
export class World {
  /** Each call of `bind`, such as `web to n1`. */
  readonly bindings: string[] = [];
  readonly #scheduler: InstanceType<AnyScheduler>;
  readonly #calls: string[] = [];

  /** `refuse` says what the apiserver throws at a binding of this Pod. */
  constructor(
    plugins: readonly SchedulerPlugin[],
    refuse?: (name: string) => Error | undefined,
    Kind: AnyScheduler = Scheduler,
  ) {
    const bind = (bound: Pod, nodeName: string) => {
      const name = shortKey(bound);
      this.bindings.push(`${name} to ${nodeName}`);
      const error = refuse?.(name);
      this.#calls.push(`  bind(${name}, ${nodeName})${error ? ` throws ${error.message}` : ''}`);
      if (error) throw error;
    };
    attachCalls(() => this.#calls);
    this.#calls.push(`new Scheduler({ plugins: [${plugins.map(({ name }) => name).join(', ')}] })`);
    this.#scheduler = new Kind({ plugins, random: seededRandom(1), bind });
  }

  addNodes(...names: string[]): void {
    const isMany = names.length > 5;
    const told = isMany ? [`${names[0]} to ${names.at(-1)}, one by one`] : names;
    this.#calls.push(...told.map((each) => `nodeChanged(${each})`));
    this.#callEach(names.map((name) => ['nodeChanged', node(name)]));
  }

  /** A node with more than a name and labels. `told` says what is special about it. */
  addOddNode(odd: Node, told: string): void {
    this.#calls.push(`nodeChanged(${keyOf(odd)}, ${told})`);
    this.#scheduler.nodeChanged(odd);
  }

  changeNode(name: string, labels?: Record<string, string>): void {
    const told = Object.entries(labels ?? {}).map(([key, value]) => ` ${key}=${value}`);
    this.#calls.push(`nodeChanged(${name}${told.join('')})`);
    this.#scheduler.nodeChanged(node(name, labels));
  }

  deleteNode(name: string): void {
    this.#calls.push(`nodeDeleted(${name})`);
    this.#scheduler.nodeDeleted(node(name));
  }

  /** New Pods without a node, one a millisecond, from the time `now`. */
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
    return this.#ask(`scheduleOne(${now})`, () => this.#scheduler.scheduleOne(now));
  }

  bind(now: number): unknown {
    return this.#ask(`bindOne(${now})`, () => this.#scheduler.bindOne(now));
  }

  /** Calls `scheduleOne` and `bindOne` so many times, 10 seconds apart, from the time 0. */
  repeatCycle(times: number): void {
    const at = this.#calls.push(
      `scheduleOne(now) and bindOne(now), ${times} times, 10 seconds apart`,
    );
    const nows = Array.from({ length: times }, (_, i) => i * 10_000);
    this.#callEach(
      nows.flatMap((now): Call[] => [
        ['scheduleOne', now],
        ['bindOne', now],
      ]),
    );
    // One binding shows what all of them were like.
    this.#calls.splice(at + 1);
  }

  /** Which Pods are on which nodes, as the scheduler sees it. */
  listPlaces(): Record<string, string[]> {
    const infos = this.#scheduler.nodeInfos();
    return Object.fromEntries(
      infos.map(({ node: { metadata }, pods }) => [
        metadata?.name ?? '',
        pods.map(shortKey).sort(),
      ]),
    );
  }

  #callEach(calls: readonly Call[]): void {
    callAll(calls.map(([method, ...args]) => ({ on: this.#scheduler, method, args })));
  }

  #ask(call: string, ask: () => unknown): unknown {
    const at = this.#calls.push(call) - 1;
    const outcome = ask();
    this.#calls[at] += ` -> ${outcome === undefined ? 'undefined' : describeOutcome(outcome)}`;
    return outcome;
  }
}

function describePod(told: Pod): string {
  const { metadata, spec, status } = told;
  const facts = [
    spec?.nodeName && `on ${spec.nodeName}`,
    spec?.priority !== undefined && `priority ${spec.priority}`,
    status?.phase,
    metadata?.deletionTimestamp && 'being deleted',
  ].filter(Boolean);
  return [shortKey(told), ...facts].join(' ');
}

function describeOutcome(outcome: unknown): string {
  return (
    JSON.stringify(outcome)
      ?.replace(/"(\w+)":/g, ' $1: ')
      .replace(/\}$/, ' }') ?? '?'
  );
}

/** The outcome of a Pod that has a node. */
export function placed(key: string, nodeName: string): object {
  return { pod: keyOf(pod(key)), nodeName };
}

/** The outcome of a Pod that no node can take. */
export function unschedulable(key: string, message: string): object {
  return { pod: keyOf(pod(key)), reason: 'Unschedulable', message };
}

/** The outcome of a Pod for which something failed. */
export function failed(key: string, message: string): object {
  return { pod: keyOf(pod(key)), reason: 'SchedulerError', message };
}

/** What a piece of work throws, as text. A learner whose code throws nothing reads just that. */
export function thrownBy(work: () => unknown): string {
  try {
    work();
  } catch (error) {
    return `${(error as Error).name}: ${(error as Error).message}`;
  }
  return 'nothing was thrown';
}
