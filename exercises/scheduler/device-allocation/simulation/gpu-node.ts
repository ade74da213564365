import { joinWithAnd, t } from '#simulation';
import { type Allocator, type Gpu, gpus } from './allocators.ts';

/** A Pod that needs `count` GPUs on one NUMA node. */
export interface GpuPod {
  readonly name: string;
  readonly count: number;
}

/** One copy of the node, with its allocator. Its actions return a sentence on what happened. */
export class GpuNode {
  readonly pending = new Set<GpuPod>();
  /** The GPUs that the allocator took before it got stuck, during the last action. */
  deadEnd: readonly Gpu[] = [];
  readonly #running = new Map<GpuPod, readonly string[]>();

  constructor(
    readonly title: string,
    private readonly allocate: Allocator,
  ) {}

  /** Only a faulty allocator gives a GPU more than one owner. */
  listOwners({ name }: Gpu): GpuPod[] {
    return [...this.#running].filter(([, devices]) => devices.includes(name)).map(([pod]) => pod);
  }

  add(pod: GpuPod): string {
    this.deadEnd = [];
    this.pending.add(pod);
    return this.#report(this.#schedule(pod));
  }

  /** Releases the Pod's GPUs and retries the pending Pods. */
  delete(pod: GpuPod): string {
    this.deadEnd = [];
    if (this.pending.delete(pod)) return this.#report(t('{pod} never started', { pod: pod.name }));
    const released = t('{pod} releases {gpus}', {
      pod: pod.name,
      gpus: joinWithAnd(this.#running.get(pod)!),
    });
    this.#running.delete(pod);
    const started = [...this.pending].flatMap((each) => {
      const outcome = this.#schedule(each);
      return this.pending.has(each) ? [] : outcome;
    });
    return this.#report(started.join(t('clauses::; ')) || released);
  }

  #report(outcome: string): string {
    return t('{allocator}: {outcome}.', { allocator: this.title, outcome });
  }

  #schedule(pod: GpuPod): string {
    const free = gpus.filter((gpu) => this.listOwners(gpu).length === 0);
    const outcome = this.allocate(pod.count, free);
    if ('reason' in outcome) {
      this.deadEnd = outcome.deadEnd ?? this.deadEnd;
      return t('{pod} waits, because {reason}', { pod: pod.name, reason: outcome.reason });
    }
    this.pending.delete(pod);
    this.#running.set(pod, outcome.devices);
    return t('{pod} gets {gpus}', { pod: pod.name, gpus: joinWithAnd(outcome.devices) });
  }
}
