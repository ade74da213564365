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

export interface DisruptionControllerOptions {
  readonly client: Client;
  readonly clock: Clock;
  readonly budgets: Lister<PodDisruptionBudget>;
  readonly pods: Lister<Pod>;
}

/** If an evicted Pod hasn't been deleted after this long, assume that it won't be. */
const deletionTimeoutMs = 120_000;

/**
 * Updates each PodDisruptionBudget's status with the number of disruptions that it currently
 * allows.
 */
export class DisruptionController implements Controller {
  readonly #options: DisruptionControllerOptions;

  constructor(options: DisruptionControllerOptions) {
    this.#options = options;
  }

  sync(namespace: string): SyncResult {
    const { budgets, pods, client } = this.#options;
    const namespacePods = pods.list(namespace);
    let requeueAfterMs: number | undefined;
    for (const budget of budgets.list(namespace)) {
      const status = this.#calculateStatus(budget, namespacePods);
      if (!deepEqual(status, budget.status ?? {}))
        client.updateStatus('poddisruptionbudgets', { ...budget, status });
      if (status.disruptedPods) requeueAfterMs = deletionTimeoutMs;
    }
    return requeueAfterMs === undefined ? undefined : { requeueAfterMs };
  }

  #calculateStatus(budget: Stored<PodDisruptionBudget>, namespacePods: readonly Stored<Pod>[]) {
    const { expected, healthy, desiredHealthy } = countHealthy(budget, namespacePods);
    const allowed = expected === 0 ? 0 : Math.max(0, healthy - desiredHealthy);
    const { generation: observedGeneration } = budget.metadata;
    const condition = {
      type: 'DisruptionAllowed',
      status: allowed > 0 ? 'True' : 'False',
      reason: allowed > 0 ? 'SufficientPods' : 'InsufficientPods',
      message: '',
      observedGeneration,
    };
    const oldCondition = budget.status?.conditions?.find(({ type }) => type === condition.type);
    const lastTransitionTime =
      oldCondition?.status === condition.status
        ? oldCondition.lastTransitionTime
        : formatTime(this.#options.clock.now());
    const disruptedPods = this.#listDisrupted(budget, namespacePods);
    return {
      ...(disruptedPods.length > 0 && { disruptedPods: Object.fromEntries(disruptedPods) }),
      expectedPods: expected,
      currentHealthy: healthy,
      desiredHealthy,
      disruptionsAllowed: allowed,
      observedGeneration,
      conditions: [{ ...condition, lastTransitionTime }],
    };
  }

  /**
   * Returns the `disruptedPods` entries (Pod name and eviction time) whose deletion is still
   * expected.
   */
  #listDisrupted({ status }: Stored<PodDisruptionBudget>, namespacePods: readonly Stored<Pod>[]) {
    const since = this.#options.clock.now() - deletionTimeoutMs;
    const notDeleting = namespacePods.filter(({ metadata }) => !metadata.deletionTimestamp);
    return Object.entries(status?.disruptedPods ?? {}).filter(
      ([name, time]) =>
        parseTime(time) > since && notDeleting.some(({ metadata }) => metadata.name === name),
    );
  }
}
