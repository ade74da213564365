import {
  type Client,
  type Clock,
  type Controller,
  deepEqual,
  formatTime,
  type Lister,
  type Pod,
  type PodDisruptionBudget,
  parseTime,
  type Stored,
  type SyncResult,
} from 'course/kit';
import { countHealthy } from './count-healthy.ts';

/** What a DisruptionController works with. */
export interface DisruptionControllerOptions {
  readonly client: Client;
  readonly clock: Clock;
  readonly budgets: Lister<PodDisruptionBudget>;
  readonly pods: Lister<Pod>;
}

/** After so long, a Pod that somebody has let go and that is still there stays. */
const deletionMs = 120_000;

/** Says of each budget how many Pods can go now. */
export class DisruptionController implements Controller {
  readonly #given: DisruptionControllerOptions;

  constructor(given: DisruptionControllerOptions) {
    this.#given = given;
  }

  sync(namespace: string): SyncResult {
    const { budgets, pods, client } = this.#given;
    const all = pods.list(namespace);
    let requeueAfterMs: number | undefined;
    for (const budget of budgets.list(namespace)) {
      const status = this.#describe(budget, all);
      if (!deepEqual(status, budget.status ?? {}))
        client.updateStatus('poddisruptionbudgets', { ...budget, status });
      if (status.disruptedPods) requeueAfterMs = deletionMs;
    }
    return requeueAfterMs === undefined ? undefined : { requeueAfterMs };
  }

  #describe(budget: Stored<PodDisruptionBudget>, all: readonly Stored<Pod>[]) {
    const { expected, healthy, wanted } = countHealthy(budget, all);
    const allowed = expected === 0 ? 0 : Math.max(0, healthy - wanted);
    const { generation: observedGeneration } = budget.metadata;
    const condition = {
      type: 'DisruptionAllowed',
      status: allowed > 0 ? 'True' : 'False',
      reason: allowed > 0 ? 'SufficientPods' : 'InsufficientPods',
      message: '',
      observedGeneration,
    };
    const before = budget.status?.conditions?.find(({ type }) => type === condition.type);
    const lastTransitionTime =
      before?.status === condition.status
        ? before.lastTransitionTime
        : formatTime(this.#given.clock.now());
    const disruptedPods = this.#listDisrupted(budget, all);
    return {
      ...(disruptedPods.length > 0 && { disruptedPods: Object.fromEntries(disruptedPods) }),
      expectedPods: expected,
      currentHealthy: healthy,
      desiredHealthy: wanted,
      disruptionsAllowed: allowed,
      observedGeneration,
      conditions: [{ ...condition, lastTransitionTime }],
    };
  }

  /** Which Pods somebody has let go, and when, as long as their deletion can still come. */
  #listDisrupted({ status }: Stored<PodDisruptionBudget>, all: readonly Stored<Pod>[]) {
    const since = this.#given.clock.now() - deletionMs;
    const staying = all.filter(({ metadata }) => !metadata.deletionTimestamp);
    return Object.entries(status?.disruptedPods ?? {}).filter(
      ([name, time]) =>
        parseTime(time) > since && staying.some(({ metadata }) => metadata.name === name),
    );
  }
}
