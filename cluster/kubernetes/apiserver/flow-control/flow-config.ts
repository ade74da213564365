import type { FlowLimits, PriorityLevel, RequestAttributes } from 'course/kit';
import type { FlowSchema, PriorityLevelConfiguration } from 'kubernetes-types/flowcontrol/v1';
import { fillLimited } from '../defaults-and-validation/flow-control/priority-levels.ts';
import { mandatoryLevels } from './bootstrap.ts';
import { type Classification, classify, orderSchemas } from './classify.ts';

/** The real apiserver has 600. Here the requests with a seat run one after the other, so each seat more makes the last one wait. */
export const seats = 8;

/** Where a request belongs, and how its answer says so. */
export interface Placement extends Classification {
  readonly isExempt: boolean;
  readonly headers: Readonly<Record<string, string>>;
}

/** What the stored FlowSchemas and priority levels say at one moment. */
export class FlowConfig {
  readonly limits: FlowLimits;
  readonly #schemas: readonly FlowSchema[];
  readonly #levels: ReadonlyMap<string, PriorityLevelConfiguration>;

  constructor(schemas: readonly FlowSchema[], levels: readonly PriorityLevelConfiguration[]) {
    this.#levels = new Map([...mandatoryLevels, ...levels].map((each) => [nameOf(each), each]));
    const stored = new Map(schemas.map((each) => [nameOf(each), each.metadata]));
    this.#schemas = orderSchemas(schemas, (name) => this.#levels.has(name)).map((each) => ({
      ...each,
      metadata: { ...each.metadata, ...stored.get(nameOf(each)) },
    }));
    this.limits = { seats, levels: [...this.#levels.values()].flatMap(describeLevel) };
  }

  /** Upstream: apiserver pkg/server/filters/priority-and-fairness.go, setResponseHeaders. */
  place(request: RequestAttributes): Placement {
    const found = classify(this.#schemas, request);
    const schema = this.#schemas.find((each) => nameOf(each) === found.schema);
    const level = this.#levels.get(found.level);
    const headers = {
      'X-Kubernetes-PF-FlowSchema-UID': schema?.metadata?.uid ?? '',
      'X-Kubernetes-PF-PriorityLevel-UID': level?.metadata?.uid ?? '',
    };
    return { ...found, isExempt: !level?.spec?.limited, headers };
  }

  /** Each level's part of the seats, rounded up. Upstream: apiserver pkg/util/flowcontrol/apf_controller.go. */
  listNominalSeats(): [level: string, seats: number][] {
    const sharesOf = (level: PriorityLevelConfiguration) => readNumbers(level)?.shares ?? 0;
    const all = [...this.#levels.values()];
    const sum = all.reduce((total, each) => total + sharesOf(each), 0);
    return all.map((each) => [nameOf(each), Math.ceil((seats * sharesOf(each)) / (sum || 1))]);
  }
}

/** Nothing for an exempt level. 0 shares count as 1, because such a level gets the idle seats upstream, too. */
function describeLevel(level: PriorityLevelConfiguration): PriorityLevel[] {
  const numbers = readNumbers(level);
  return numbers ? [{ name: nameOf(level), ...numbers, shares: Math.max(1, numbers.shares) }] : [];
}

/** Earlier releases stored levels without defaults and validation, and the part gets only numbers that make sense. */
function readNumbers({
  spec,
}: PriorityLevelConfiguration): Omit<PriorityLevel, 'name'> | undefined {
  if (!spec?.limited) return undefined;
  const { nominalConcurrencyShares = 0, limitResponse } = fillLimited(spec.limited);
  const queuing = limitResponse?.type === 'Reject' ? undefined : limitResponse?.queuing;
  const { queues = 0, handSize = 0, queueLengthLimit = 0 } = queuing ?? {};
  const placesIn = (count: number) => Math.max(0, count) * Math.max(0, queueLengthLimit);
  return {
    shares: Math.max(0, nominalConcurrencyShares),
    maxWaiting: placesIn(queues),
    maxWaitingPerFlow: placesIn(Math.min(handSize, queues)),
  };
}

function nameOf({ metadata }: FlowSchema | PriorityLevelConfiguration): string {
  return metadata?.name ?? '';
}
