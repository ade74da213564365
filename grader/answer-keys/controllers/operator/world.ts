import type { OperatorResource, Stored } from 'course/kit';
import * as patches from '#reference/apiserver/patch';
import {
  type CacheName,
  describeAttempt,
  formatObject,
  OperatorProcess,
  WebsiteCluster,
  type WriteAttempt,
  type WriteFault,
} from '#small-cluster';
import { SandboxedOperator } from './sandboxed-operator.ts';

/** A violation of one of the brief's rules. */
export interface Violation {
  readonly rule: number;
  readonly text: string;
  /** Set if the cluster settled in this state. */
  readonly isSettled?: true;
}

/** A fault that's waiting for one of the operator's upcoming writes. */
export interface PendingFault {
  /** The number of writes until the fault triggers. */
  writes: number;
  /**
   * How many further writes to hit after this one. Only the retry after a rejected write gets
   * through.
   */
  readonly more?: number;
  /** If set, only writes to this resource count. */
  readonly resource?: OperatorResource | undefined;
  readonly trigger: () => WriteFault | undefined;
}

/** The parts of the cluster that can be paused, apart from the operator's caches. */
export type Delay = 'garbage collector' | 'deployment controller' | 'pods';

/** Longer than a work queue's maximum back-off. */
const longWaitMs = 20 * 60_000;
const maxSyncs = 200;
/**
 * An operator may keep retrying while it waits for a cache, so reaching this limit isn't a
 * violation.
 */
const maxSyncsWhileLagging = 25;

/**
 * A simulated cluster that runs the learner's Website operator and logs everything that happens. A
 * scenario's actions change the objects and set the fields below, such as `lagging` or
 * `pendingFault`. `settle` then runs the operator, the garbage collector and the Deployment
 * controller. Each write by the operator may trigger the pending fault, and is checked against the
 * rules in the exercise's brief.
 */
export class World extends WebsiteCluster {
  /** The scenario's actions, each followed by its indented consequences. */
  readonly log: string[] = [];
  /** The length of the log when all rules last held, before any fault. */
  correctLines = 0;
  readonly lagging = new Set<CacheName>();
  readonly delays = new Set<Delay>();
  /**
   * Maps the uid of each object that belongs to another user to the key of the Website whose name
   * it has taken.
   */
  readonly foreignObjects = new Map<string, string>();
  /** The keys that users have added to the directory, a shared ConfigMap of Website URLs. */
  readonly userKeys = new Map<string, string>();
  /** The first rule violation so far. */
  violation: Violation | undefined;
  pendingFault: PendingFault | undefined;
  /**
   * The latest cache lag or injected fault, as a phrase for failure messages, such as
   * `a cache lags`. Once it's set, the operator can't always know the latest state.
   */
  fault: string | undefined;
  /** The latest write that was made to fail or crash, such as `create services shop/blog`. */
  faultedWrite: string | undefined;
  /** Once a fault has been injected, even the operator's latest read may be stale. */
  wasFaultInjected = false;
  /**
   * Whether a user has changed a Website, or changed or deleted a child or the directory, since all
   * rules last held.
   */
  needsRepair = false;
  /** After the first deletion, two Websites may have had the same name. */
  hasDeleted = false;
  writes = 0;
  readonly #checkWrite: (world: World, attempt: WriteAttempt) => Violation | undefined;
  #process: OperatorProcess<SandboxedOperator> | undefined;

  constructor(checkWrite: (world: World, attempt: WriteAttempt) => Violation | undefined) {
    super(patches);
    this.#checkWrite = checkWrite;
  }

  /** Undefined while the operator is down. */
  get process(): OperatorProcess<SandboxedOperator> | undefined {
    return this.#process?.hasCrashed ? undefined : this.#process;
  }

  /** Whether the operator has everything that it needs to satisfy the rules. */
  get canConverge(): boolean {
    return !!this.process && this.lagging.size === 0 && !this.delays.has('garbage collector');
  }

  start(): void {
    this.#process = new OperatorProcess(SandboxedOperator, this, {
      plan: ({ resource }) => this.#triggerFault(resource),
      note: (attempt) => this.#recordWrite(attempt),
    });
  }

  stop(): void {
    this.#process = undefined;
  }

  addToLog(line: string): void {
    if (!this.violation && this.log.at(-1) !== line) this.log.push(line);
  }

  /**
   * Runs all controllers until two waits in a row change nothing. While a cache lags, each wait is
   * just one second, because no cache lags for longer than seconds.
   */
  settle(): void {
    const isLagging = this.lagging.size > 0;
    const budget = { syncs: isLagging ? maxSyncsWhileLagging : maxSyncs };
    for (let idle = 0; idle < 3 && !this.violation;) {
      const { revision } = this.server;
      this.#runUntilIdle(budget);
      if (budget.syncs === 0 || this.process?.queue.nextDueInMs() === undefined) break;
      idle = this.server.revision === revision ? idle + 1 : 1;
      this.clock.advance(isLagging ? 1000 : longWaitMs);
    }
    if (budget.syncs > 0 || isLagging) return;
    const text = `The operator never converges. After ${maxSyncs} syncs, it still has work to do.`;
    this.violation ??= { rule: 7, text };
  }

  /**
   * Runs the operator. The other controllers run when it's idle, and every eight syncs if it never
   * is.
   */
  #runUntilIdle(budget: { syncs: number }): void {
    while (budget.syncs > 0 && !this.violation) {
      this.process?.deliverEvents(this.lagging);
      this.process?.operator.flushEvents();
      const hasWorked = this.process?.work();
      if (hasWorked) budget.syncs -= 1;
      if (hasWorked && budget.syncs % 8 !== 0) continue;
      if (!this.#runOtherControllers() && !hasWorked) return;
    }
  }

  #runOtherControllers(): boolean {
    const { revision } = this.server;
    if (!this.delays.has('garbage collector'))
      for (const object of this.collectGarbage())
        this.addToLog(`  The garbage collector deletes ${formatObject(object)}.`);
    if (!this.delays.has('deployment controller'))
      for (const deployment of this.rollOut(!this.delays.has('pods')))
        if (!this.isForeign(deployment))
          this.addToLog(
            `  ${formatObject(deployment)} has ${describeReplicas(deployment.status)}.`,
          );
    return this.server.revision !== revision;
  }

  isForeign({ metadata }: Stored): boolean {
    return this.foreignObjects.has(metadata.uid);
  }

  #triggerFault(resource: string): WriteFault | undefined {
    const { pendingFault } = this;
    if (
      !pendingFault ||
      (pendingFault.resource ?? resource) !== resource ||
      --pendingFault.writes > 0
    )
      return undefined;
    this.pendingFault = pendingFault.more
      ? { ...pendingFault, writes: 1, more: pendingFault.more - 1 }
      : undefined;
    this.wasFaultInjected = true;
    return pendingFault.trigger();
  }

  #recordWrite(attempt: WriteAttempt): void {
    this.writes += 1;
    const { verb, resource, namespace, name } = attempt.request;
    if (attempt.fault) this.faultedWrite = `${verb} ${resource} ${namespace}/${name ?? ''}`;
    if (attempt.rejection && this.pendingFault?.more) this.pendingFault.writes = 2;
    this.addToLog(`  ${describeAttempt(attempt)}`);
    this.violation ??= this.#checkWrite(this, attempt);
  }
}

function describeReplicas({
  replicas = 0,
  updatedReplicas = 0,
  availableReplicas = 0,
} = {}): string {
  if (replicas === 0) return 'no Pods, so its status omits the counts';
  return `replicas ${replicas}, updated ${updatedReplicas}, available ${availableReplicas}`;
}
