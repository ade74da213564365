import type {
  CollectorAction,
  LogOwner,
} from '../../kubernetes/components/log-collector/request.ts';
import { readJson } from '../../supervisor/store/read-json.ts';
import { replaceFile } from '../../supervisor/store/replace-file.ts';

/** What is remembered of a log. */
export interface KnownLog {
  readonly checkpoint: Extract<CollectorAction, { do: 'save' }>['checkpoint'];
  /** Whose it is, with the labels of its Pod, which can be gone by now. */
  readonly owner: LogOwner;
}

/** How far each log has been read. It outlives the collector. */
export class KnownLogs {
  readonly #path: string;
  readonly #logs: Map<string, KnownLog>;

  constructor(path: string) {
    this.#path = path;
    // A power cut can leave a file that makes no sense. Then all logs are read again: lines that come twice are better than none.
    this.#logs = new Map(Object.entries((readJson(path) ?? {}) as Record<string, KnownLog>));
  }

  get(path: string): KnownLog | undefined {
    return this.#logs.get(path);
  }

  set(path: string, log: KnownLog): void {
    this.#logs.set(path, log);
  }

  /** Forgets logs that do not exist any more. */
  keepOnly(paths: ReadonlySet<string>): void {
    for (const path of this.#logs.keys()) if (!paths.has(path)) this.#logs.delete(path);
  }

  save(): void {
    replaceFile(this.#path, JSON.stringify(Object.fromEntries(this.#logs)));
  }
}
