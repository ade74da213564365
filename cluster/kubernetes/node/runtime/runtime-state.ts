import type { Pod, RuntimeSandbox, Stored, StoredImage } from 'course/kit';
import { identifyPod, type PodRecord, type Run } from './pod-record.ts';

/** The persisted form of `RuntimeState`. Its field names are part of the saved cluster format. */
interface SavedRuntimeState {
  /** One record per Pod. */
  readonly rooms: readonly PodRecord[];
  /** The most recently allocated Pod IP. */
  readonly address: string;
  /** Missing from state saved by older versions. */
  readonly images?: readonly StoredImage[];
}

/**
 * The Pods and images that a container runtime knows about. It can be saved as JSON, so a restarted
 * runtime picks up where the last one stopped.
 */
export class RuntimeState {
  address: string;
  readonly #pods: Map<string, PodRecord>;
  #images: readonly StoredImage[];
  #hasUnsavedImages = false;

  constructor(saved = '{"rooms":[],"address":""}') {
    const { rooms, address, images = [] }: SavedRuntimeState = JSON.parse(saved);
    this.address = address;
    this.#images = images;
    this.#pods = new Map(rooms.map((record) => [record.pod.uid, record]));
  }

  save(): string {
    const saved: SavedRuntimeState = {
      rooms: this.pods,
      address: this.address,
      images: this.#images,
    };
    this.#hasUnsavedImages = false;
    return JSON.stringify(saved);
  }

  get images(): readonly StoredImage[] {
    return this.#images;
  }

  /** Images can change without a machine command or event, so they need their own dirty flag. */
  get hasUnsavedImages(): boolean {
    return this.#hasUnsavedImages;
  }

  /** Copies only the known fields, because the images come from learner code. */
  setImages(images: readonly StoredImage[]): void {
    this.#images = images.map(({ digest, layers, names, lastUsed }) => ({
      digest,
      layers: layers.map((layer) => ({ digest: layer.digest, size: layer.size })),
      names: [...names],
      lastUsed,
    }));
    this.#hasUnsavedImages = true;
  }

  get pods(): PodRecord[] {
    return [...this.#pods.values()];
  }

  find(uid: string): PodRecord | undefined {
    return this.#pods.get(uid);
  }

  /** Returns the Pod's record, or an empty one if the Pod is unknown. */
  getOrEmpty(pod: Stored<Pod>): PodRecord {
    const empty = { pod: identifyPod(pod), sandboxes: [], runs: [], refusals: {} };
    return this.#pods.get(pod.metadata.uid) ?? empty;
  }

  write(record: PodRecord): void {
    this.#pods.set(record.pod.uid, record);
  }

  /** Returns whether the Pod had a record. */
  delete(uid: string): boolean {
    return this.#pods.delete(uid);
  }

  /** Searches all Pods for a matching container run. */
  findRun(matches: (run: Run) => boolean): { record: PodRecord; run: Run } | undefined {
    for (const record of this.#pods.values()) {
      const run = record.runs.find(matches);
      if (run) return { record, run };
    }
    return undefined;
  }

  updateRun(id: string, change: Partial<Run>): void {
    const found = this.findRun((run) => run.id === id);
    if (!found) return;
    const runs = found.record.runs.map((run) => (run.id === id ? { ...run, ...change } : run));
    this.write({ ...found.record, runs });
  }

  get readySandboxes(): RuntimeSandbox[] {
    return this.pods.flatMap(({ sandboxes }) => sandboxes.filter(({ state }) => state === 'Ready'));
  }
}
