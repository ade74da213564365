import {
  type Client,
  controllerOf,
  type Job,
  type Pod,
  podOutcome,
  type ResourceName,
  type ResourceTypes,
  type Stored,
  type StoredResource,
} from 'course/kit';
import { completionIndex, findObject, RelayClient } from '#small-cluster';

/**
 * Numbers the Pods of Jobs with `completionMode: Indexed`. The controller only counts: since a number is given to no second Pod
 * until the first one has failed, as many successes as completions are one success for each number.
 * Upstream: kubernetes pkg/controller/job/indexed_job_utils.go.
 */
export class IndexedPods extends RelayClient {
  readonly #server: Client;

  constructor(server: Client) {
    super(server, (_, carryOut) => carryOut());
    this.#server = server;
  }

  override create<R extends ResourceName>(
    resource: R,
    object: ResourceTypes[R],
  ): StoredResource<R> {
    const isPod = resource === 'pods';
    return super.create(resource, isPod ? (this.#number(object as Pod) as typeof object) : object);
  }

  override updateStatus<R extends ResourceName>(
    resource: R,
    object: ResourceTypes[R],
  ): StoredResource<R> {
    const isJob = resource === 'jobs';
    return super.updateStatus(
      resource,
      isJob ? (this.#tell(object as Job) as typeof object) : object,
    );
  }

  #number(pod: Pod): Pod {
    const { namespace = 'default' } = pod.metadata ?? {};
    const owner = controllerOf(pod);
    const job = owner && findObject(this.#server, 'jobs', namespace, owner.name);
    if (!job || !isIndexed(job)) return pod;
    const done = readRanges(job.status?.completedIndexes ?? '');
    const present = this.#podsOf(job).filter((each) => !podOutcome(each));
    const taken = new Set([...done, ...present.map(indexOf)]);
    let index = 0;
    while (taken.has(index)) index += 1;
    const mark = { [completionIndex]: String(index) };
    const { name: _, ...metadata } = pod.metadata ?? {};
    return {
      ...pod,
      metadata: {
        ...metadata,
        generateName: `${job.metadata.name}-${index}-`,
        labels: { ...metadata.labels, ...mark },
        annotations: { ...metadata.annotations, ...mark },
      },
      spec: { ...pod.spec!, hostname: `${job.metadata.name}-${index}` },
    };
  }

  #tell(job: Job): Job {
    if (!isIndexed(job)) return job;
    // A deleted Pod that has been counted as failed may still succeed. Its index has to run again.
    const { succeeded = [] } = job.status?.uncountedTerminatedPods ?? {};
    const done = this.#podsOf(job as Stored<Job>)
      .filter(({ metadata }) => succeeded.includes(metadata.uid))
      .map(indexOf);
    // The controller's new status lacks the field, and the Pods of earlier indexes may be gone.
    const { namespace = '', name = '' } = job.metadata ?? {};
    const stored = findObject(this.#server, 'jobs', namespace, name);
    const before = readRanges(stored?.status?.completedIndexes ?? '');
    const completedIndexes = writeRanges([...new Set([...before, ...done])]);
    return { ...job, status: { ...job.status, ...(completedIndexes && { completedIndexes }) } };
  }

  #podsOf({ metadata }: Stored<Job>): Stored<Pod>[] {
    const { items } = this.#server.list('pods', metadata.namespace);
    return items.filter((pod) => controllerOf(pod)?.uid === metadata.uid);
  }
}

function isIndexed({ spec }: Job): boolean {
  return spec?.completionMode === 'Indexed';
}

function indexOf({ metadata }: Pod): number {
  return Number(metadata?.annotations?.[completionIndex]);
}

/** `0-2,4` for 0, 1, 2 and 4. */
function writeRanges(numbers: readonly number[]): string {
  const ranges: [number, number][] = [];
  for (const each of numbers.toSorted((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last && last[1] === each - 1) last[1] = each;
    else ranges.push([each, each]);
  }
  return ranges.map(([from, to]) => (from === to ? String(from) : `${from}-${to}`)).join(',');
}

function readRanges(text: string): number[] {
  return text
    .split(',')
    .filter((each) => each !== '')
    .flatMap((each) => {
      const [from = 0, to = from] = each.split('-').map(Number);
      return Array.from({ length: to - from + 1 }, (_, offset) => from + offset);
    });
}
