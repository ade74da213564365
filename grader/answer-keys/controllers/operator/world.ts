import type { OperatorResource, Stored } from 'course/kit';
import * as patches from '#reference/apiserver/patch';
import {
  type Attempt,
  type CacheName,
  type Mishap,
  nameObject,
  OperatorProcess,
  tellAttempt,
  WebsiteCluster,
} from '#small-cluster';
import { NearOperator } from './near-operator.ts';

/** A rule of the brief that does not hold. */
export interface Breach {
  readonly rule: number;
  readonly text: string;
  /** Set if the cluster came to rest like this. */
  readonly atRest?: true;
}

/** What waits for a write of the operator. */
export interface Ambush {
  /** Counts down with each write. */
  writes: number;
  /** So many writes after this one are hit too. Only a second try after a refusal gets through. */
  readonly more?: number;
  /** If given, only the writes to this resource count. */
  readonly resource?: OperatorResource | undefined;
  readonly strike: () => Mishap | undefined;
}

/** What can be slow around the operator, besides its caches. */
export type Delay = 'garbage collector' | 'deployment controller' | 'pods';

/** Longer than the longest delay of a queue. */
const longWaitMs = 20 * 60_000;
const mostSyncs = 200;
/** An operator can ask again and again while it waits for a cache. */
const mostSyncsWhileLagging = 25;

/** A cluster with the graded operator in it, and all that has happened there. */
export class World extends WebsiteCluster {
  /** What people did, and indented what followed from it. */
  readonly story: string[] = [];
  readonly lagging = new Set<CacheName>();
  readonly delays = new Set<Delay>();
  /** Objects of other people by their uid, each with the name of the Website in whose way it is. */
  readonly strangers = new Map<string, string>();
  /** What people have written into the directory. */
  readonly notes = new Map<string, string>();
  /** The first rule that was broken on the way. */
  breach: Breach | undefined;
  ambush: Ambush | undefined;
  /** The last lag or ambush, as it is told after "if". From the first one on, the operator cannot always know the newest state. */
  trouble: string | undefined;
  /** From the first ambush on, even what the operator has just read can be old. */
  wasAmbushed = false;
  /** A user has changed a Website, or changed or deleted a child or the directory since all rules last held. */
  needsRepair = false;
  /** From the first deletion on, two Websites can have had the same name. */
  hasDeleted = false;
  writes = 0;
  readonly #judgeWrite: (world: World, attempt: Attempt) => Breach | undefined;
  #process: OperatorProcess<NearOperator> | undefined;

  constructor(judgeWrite: (world: World, attempt: Attempt) => Breach | undefined) {
    super(patches);
    this.#judgeWrite = judgeWrite;
  }

  /** Absent while the operator is down. */
  get process(): OperatorProcess<NearOperator> | undefined {
    return this.#process?.hasCrashed ? undefined : this.#process;
  }

  /** Whether the operator has had all that it needs to make the rules true. */
  get isFair(): boolean {
    return !!this.process && this.lagging.size === 0 && !this.delays.has('garbage collector');
  }

  start(): void {
    this.#process = new OperatorProcess(NearOperator, this, {
      plan: ({ resource }) => this.#springAmbush(resource),
      note: (attempt) => this.#note(attempt),
    });
  }

  stop(): void {
    this.#process = undefined;
  }

  tell(sentence: string): void {
    if (!this.breach && this.story.at(-1) !== sentence) this.story.push(sentence);
  }

  /** All work until two waits in a row have brought nothing new. No cache lags for more than seconds. */
  settle(): void {
    const isLagging = this.lagging.size > 0;
    const budget = { syncs: isLagging ? mostSyncsWhileLagging : mostSyncs };
    for (let idle = 0; idle < 3 && !this.breach; ) {
      const { revision } = this.server;
      this.#workNow(budget);
      if (budget.syncs === 0 || this.process?.queue.nextDueInMs() === undefined) break;
      idle = this.server.revision === revision ? idle + 1 : 1;
      this.clock.advance(isLagging ? 1000 : longWaitMs);
    }
    if (budget.syncs > 0 || isLagging) return;
    const text = `The operator never converges. After ${mostSyncs} syncs, it still has work to do.`;
    this.breach ??= { rule: 7, text };
  }

  /** The others get their turn when the operator has no work, and also between its syncs if it always has some. */
  #workNow(budget: { syncs: number }): void {
    while (budget.syncs > 0 && !this.breach) {
      this.process?.hear(this.lagging);
      this.process?.operator.hear();
      const hasWorked = this.process?.work();
      if (hasWorked) budget.syncs -= 1;
      if (hasWorked && budget.syncs % 8 !== 0) continue;
      if (!this.#runOthers() && !hasWorked) return;
    }
  }

  #runOthers(): boolean {
    const { revision } = this.server;
    if (!this.delays.has('garbage collector'))
      for (const object of this.collectGarbage())
        this.tell(`  The garbage collector deletes ${nameObject(object)}.`);
    if (!this.delays.has('deployment controller'))
      for (const deployment of this.rollOut(!this.delays.has('pods')))
        if (!this.isStrangers(deployment))
          this.tell(`  ${nameObject(deployment)} has ${tellPods(deployment.status)}.`);
    return this.server.revision !== revision;
  }

  isStrangers({ metadata }: Stored): boolean {
    return this.strangers.has(metadata.uid);
  }

  #springAmbush(resource: string): Mishap | undefined {
    const { ambush } = this;
    if (!ambush || (ambush.resource ?? resource) !== resource || --ambush.writes > 0)
      return undefined;
    this.ambush = ambush.more ? { ...ambush, writes: 1, more: ambush.more - 1 } : undefined;
    this.wasAmbushed = true;
    return ambush.strike();
  }

  #note(attempt: Attempt): void {
    this.writes += 1;
    if (attempt.refusal && this.ambush?.more) this.ambush.writes = 2;
    this.tell(`  ${tellAttempt(attempt)}`);
    this.breach ??= this.#judgeWrite(this, attempt);
  }
}

function tellPods({ replicas = 0, updatedReplicas = 0, availableReplicas = 0 } = {}): string {
  return `replicas ${replicas}, updated ${updatedReplicas}, available ${availableReplicas}`;
}
