import type { Random } from 'course/kit';
import { type Choice, createChoice, type Frame, plural, type SimulationRun, t } from '#simulation';
import { type AllocatorPart, allocateGreedily, createAllocator } from './allocators.ts';
import { drawGpus } from './draw-gpus.ts';
import { GpuNode, type GpuPod } from './gpu-node.ts';

/** These also limit the number of Pods, so that the pending ones fit in the picture. */
const podNames = ['chat', 'tune', 'train', 'render', 'embed', 'speech'];
const counts = [1, 2, 3, 4];

/** Creates and deletes the same Pods on both copies of the node. */
export class GpuWorld implements SimulationRun {
  /** The first Pods' counts. The third is a dead end for greedy, and the fourth fits on neither copy. */
  #opening = [2, 1, 2, 3];
  #created = 0;
  #sentences = [t('All eight GPUs are free. Each NUMA node has four of them.')];
  readonly #pods: GpuPod[] = [];
  readonly #nodes: readonly GpuNode[];

  constructor(
    part: AllocatorPart,
    private readonly random: Random,
  ) {
    this.#nodes = [
      new GpuNode(t('allocator::Greedy'), allocateGreedily),
      new GpuNode(t('allocator::Backtracking'), createAllocator(part)),
    ];
  }

  step(): void {
    const planned = this.#opening.shift();
    const isCrowded = this.#isFull() || this.#nodes.every(({ pending }) => pending.size > 0);
    if (planned === undefined && isCrowded) this.#deleteOldest();
    else this.#add(planned ?? 1 + this.random.intn(3));
  }

  choices(): Choice[] {
    const whyNotAdd = this.#isFull() && t('There are already six Pods.');
    return [
      ...counts.map((count) =>
        createChoice(
          `add-${count}`,
          plural('add a Pod with {count} GPU', 'add a Pod with {count} GPUs', count),
          whyNotAdd,
        ),
      ),
      createChoice(
        'delete',
        t('delete the oldest Pod'),
        this.#pods.length === 0 && t('There are no Pods.'),
      ),
    ];
  }

  choose(id: string): void {
    this.#opening = [];
    const count = counts.find((each) => id === `add-${each}`);
    if (count) this.#add(count);
    else this.#deleteOldest();
  }

  frame(): Frame {
    return { sentences: this.#sentences, ...drawGpus(this.#nodes) };
  }

  #isFull(): boolean {
    return this.#pods.length === podNames.length;
  }

  #add(count: number): void {
    const pod = { name: podNames[this.#created++ % podNames.length]!, count };
    this.#pods.push(pod);
    this.#sentences = [
      count === 1
        ? t('The Pod {name} needs 1 GPU.', { name: pod.name })
        : t('The Pod {name} needs {count} GPUs on the same NUMA node.', pod),
      ...this.#nodes.map((node) => node.add(pod)),
    ];
  }

  #deleteOldest(): void {
    const pod = this.#pods.shift()!;
    this.#sentences = [
      t('The Pod {name} is deleted.', { name: pod.name }),
      ...this.#nodes.map((node) => node.delete(pod)),
    ];
  }
}
