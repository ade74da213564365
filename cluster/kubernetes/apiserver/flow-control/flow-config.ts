import type { FlowLimits, PriorityLevel, RequestAttributes } from 'course/kit';
import type { FlowSchema, PriorityLevelConfiguration } from 'kubernetes-types/flowcontrol/v1';
import { defaultLimited } from '../defaults-and-validation/flow-control/priority-levels.ts';
import { mandatoryLevels } from './bootstrap.ts';
import { type Classification, classify, getName, orderSchemas } from './classify.ts';

/**
 * The concurrency limit. The real apiserver has 600 seats, but here seated requests run one after
 * another, so every extra seat makes the last one wait longer.
 */
export const seats = 8;

/** A request's classification, plus the response headers that report it. */
export interface Placement extends Classification {
  readonly isExempt: boolean;
  readonly headers: Readonly<Record<string, string>>;
}

/** A snapshot of the stored FlowSchemas and priority levels. */
export class FlowConfig {
  readonly limits: FlowLimits;
  readonly #schemas: readonly FlowSchema[];
  readonly #levels: ReadonlyMap<string, PriorityLevelConfiguration>;

  constructor(schemas: readonly FlowSchema[], levels: readonly PriorityLevelConfiguration[]) {
    this.#levels = new Map([...mandatoryLevels, ...levels].map((each) => [getName(each), each]));
    const storedMetadata = new Map(schemas.map((each) => [getName(each), each.metadata]));
    this.#schemas = orderSchemas(schemas, (name) => this.#levels.has(name)).map((each) => ({
      ...each,
      metadata: { ...each.metadata, ...storedMetadata.get(getName(each)) },
    }));
    this.limits = { seats, levels: [...this.#levels.values()].flatMap(toPriorityLevel) };
  }

  /**
   * Classifies a request. Upstream: apiserver pkg/server/filters/priority-and-fairness.go,
   * setResponseHeaders.
   */
  classify(request: RequestAttributes): Placement {
    const classification = classify(this.#schemas, request);
    const schema = this.#schemas.find((each) => getName(each) === classification.schema);
    const level = this.#levels.get(classification.level);
    const headers = {
      'X-Kubernetes-PF-FlowSchema-UID': schema?.metadata?.uid ?? '',
      'X-Kubernetes-PF-PriorityLevel-UID': level?.metadata?.uid ?? '',
    };
    return { ...classification, isExempt: !level?.spec?.limited, headers };
  }

  /**
   * Returns each level's share of the seats, rounded up. Upstream: apiserver
   * pkg/util/flowcontrol/apf_controller.go.
   */
  listNominalSeats(): [level: string, seats: number][] {
    const getShares = (level: PriorityLevelConfiguration) => readLevelLimits(level)?.shares ?? 0;
    const levels = [...this.#levels.values()];
    const totalShares = levels.reduce((total, each) => total + getShares(each), 0);
    return levels.map((each) => [
      getName(each),
      Math.ceil((seats * getShares(each)) / (totalShares || 1)),
    ]);
  }
}

/**
 * Returns a level's limits, or an empty array if it's exempt. 0 shares count as 1, because upstream
 * also lets such a level use idle seats.
 */
function toPriorityLevel(level: PriorityLevelConfiguration): PriorityLevel[] {
  const limits = readLevelLimits(level);
  return limits ? [{ name: getName(level), ...limits, shares: Math.max(1, limits.shares) }] : [];
}

/**
 * Reads a level's shares and queue sizes. Earlier releases stored levels without defaulting or
 * validation, so the values are sanitized before the exercise's code sees them.
 */
function readLevelLimits({
  spec,
}: PriorityLevelConfiguration): Omit<PriorityLevel, 'name'> | undefined {
  if (!spec?.limited) return undefined;
  const { nominalConcurrencyShares = 0, limitResponse } = defaultLimited(spec.limited);
  const queuing = limitResponse?.type === 'Reject' ? undefined : limitResponse?.queuing;
  const { queues = 0, handSize = 0, queueLengthLimit = 0 } = queuing ?? {};
  const capacityOf = (queueCount: number) =>
    Math.max(0, queueCount) * Math.max(0, queueLengthLimit);
  return {
    shares: Math.max(0, nominalConcurrencyShares),
    maxWaiting: capacityOf(queues),
    maxWaitingPerFlow: capacityOf(Math.min(handSize, queues)),
  };
}
