import type {
  CollectorAction,
  LogOwner,
} from '../../kubernetes/components/log-collector/request.ts';
import { readJson } from '../../supervisor/store/read-json.ts';
import { replaceFile } from '../../supervisor/store/replace-file.ts';

/** The saved state of one container's log. */
export interface CheckpointEntry {
  readonly checkpoint: Extract<CollectorAction, { do: 'save' }>['checkpoint'];
  /**
   * The container that wrote the log. Its Pod's labels are saved here because the Pod may have been
   * deleted since.
   */
  readonly owner: LogOwner;
}

/** Tracks how far each log has been read. The state is saved to disk, so it survives a restart. */
export class CheckpointStore {
  readonly #path: string;
  readonly #logs: Map<string, CheckpointEntry>;

  constructor(path: string) {
    this.#path = path;
    // A power failure can corrupt the file. In that case all logs are read again, because duplicate
    // lines are better than lost ones.
    this.#logs = new Map(Object.entries((readJson(path) ?? {}) as Record<string, CheckpointEntry>));
  }

  get(path: string): CheckpointEntry | undefined {
    return this.#logs.get(path);
  }

  set(path: string, log: CheckpointEntry): void {
    this.#logs.set(path, log);
  }

  /** Drops the entries of logs that no longer exist. */
  retainOnly(paths: ReadonlySet<string>): void {
    for (const path of this.#logs.keys()) {
      if (!paths.has(path)) this.#logs.delete(path);
    }
  }

  save(): void {
    replaceFile(this.#path, JSON.stringify(Object.fromEntries(this.#logs)));
  }
}
