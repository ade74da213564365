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
 * A client wrapper that assigns indexes to the Pods of Jobs with `completionMode: Indexed`. The
 * controller itself only counts. That's enough because an index is reused only after its Pod fails,
 * so `completions` successes mean one success per index.
 * Upstream: kubernetes pkg/controller/job/indexed_job_utils.go.
 */
export class IndexedJobClient extends RelayClient {
  readonly #server: Client;

  constructor(server: Client) {
    super(server, (_, execute) => execute());
    this.#server = server;
  }

  override create<R extends ResourceName>(
    resource: R,
    object: ResourceTypes[R],
  ): StoredResource<R> {
    const isPod = resource === 'pods';
    return super.create(
      resource,
      isPod ? (this.#assignIndex(object as Pod) as typeof object) : object,
    );
  }

  override updateStatus<R extends ResourceName>(
    resource: R,
    object: ResourceTypes[R],
  ): StoredResource<R> {
    const isJob = resource === 'jobs';
    return super.updateStatus(
      resource,
      isJob ? (this.#addCompletedIndexes(object as Job) as typeof object) : object,
    );
  }

  #assignIndex(pod: Pod): Pod {
    const { namespace = 'default' } = pod.metadata ?? {};
    const owner = controllerOf(pod);
    const job = owner && findObject(this.#server, 'jobs', namespace, owner.name);
    if (!job || !isIndexed(job)) return pod;
    const completed = parseRanges(job.status?.completedIndexes ?? '');
    const unfinished = this.#listPods(job).filter((each) => !podOutcome(each));
    const taken = new Set([...completed, ...unfinished.map(getCompletionIndex)]);
    let index = 0;
    while (taken.has(index)) index += 1;
    const indexEntry = { [completionIndex]: String(index) };
    const { name: _, ...metadata } = pod.metadata ?? {};
    return {
      ...pod,
      metadata: {
        ...metadata,
        generateName: `${job.metadata.name}-${index}-`,
        labels: { ...metadata.labels, ...indexEntry },
        annotations: { ...metadata.annotations, ...indexEntry },
      },
      spec: { ...pod.spec!, hostname: `${job.metadata.name}-${index}` },
    };
  }

  #addCompletedIndexes(job: Job): Job {
    if (!isIndexed(job)) return job;
    // A deleted Pod that was counted as failed may still succeed, but its index has to run again.
    const { succeeded = [] } = job.status?.uncountedTerminatedPods ?? {};
    const completed = this.#listPods(job as Stored<Job>)
      .filter(({ metadata }) => succeeded.includes(metadata.uid))
      .map(getCompletionIndex);
    // Merge with the stored indexes: the controller's new status omits them, and their Pods may be
    // gone.
    const { namespace = '', name = '' } = job.metadata ?? {};
    const stored = findObject(this.#server, 'jobs', namespace, name);
    const storedIndexes = parseRanges(stored?.status?.completedIndexes ?? '');
    const completedIndexes = formatRanges([...new Set([...storedIndexes, ...completed])]);
    return { ...job, status: { ...job.status, ...(completedIndexes && { completedIndexes }) } };
  }

  #listPods({ metadata }: Stored<Job>): Stored<Pod>[] {
    const { items } = this.#server.list('pods', metadata.namespace);
    return items.filter((pod) => controllerOf(pod)?.uid === metadata.uid);
  }
}

function isIndexed({ spec }: Job): boolean {
  return spec?.completionMode === 'Indexed';
}

function getCompletionIndex({ metadata }: Pod): number {
  return Number(metadata?.annotations?.[completionIndex]);
}

/** Formats 0, 1, 2 and 4 as `0-2,4`. */
function formatRanges(numbers: readonly number[]): string {
  const ranges: [number, number][] = [];
  for (const index of numbers.toSorted((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last && last[1] === index - 1) last[1] = index;
    else ranges.push([index, index]);
  }
  return ranges.map(([from, to]) => (from === to ? String(from) : `${from}-${to}`)).join(',');
}

function parseRanges(text: string): number[] {
  return text
    .split(',')
    .filter((range) => range !== '')
    .flatMap((range) => {
      const [from = 0, to = from] = range.split('-').map(Number);
      return Array.from({ length: to - from + 1 }, (_, offset) => from + offset);
    });
}
