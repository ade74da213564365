import {
  fingerprintWithImports,
  hasTraps,
  type ResultRecord,
  wasCancelled,
} from '../../grader/index.ts';
import { type Watch, watchFile } from './watch-file.ts';

/** Callbacks for `watchGrading`. */
export interface WatchListener {
  /** Called when a grading starts. */
  started(): void;
  /**
   * Called when a test fails or times out while grading is still running. The partial record is for
   * display only.
   */
  early?(early: ResultRecord): void;
  /** Called with the verdict for the file's current contents. */
  graded(record: ResultRecord): void;
  /** Called shortly after `graded` if there are type errors or language traps. */
  typed(record: ResultRecord): void;
  /** Called if the grader itself failed. The watch continues. */
  failed(error: Error): void;
}

/** Grades and type-checks the watched file. */
export interface WatchGrader {
  grade(signal: AbortSignal, onEarly: (early: ResultRecord) => void): Promise<ResultRecord>;
  /** Returns the record with type errors and language traps added. */
  withTypeErrors(record: ResultRecord, signal: AbortSignal): Promise<ResultRecord>;
}

/**
 * Grades a file immediately and after each save. A save cancels any grading in progress, so stale
 * verdicts are never reported.
 */
export function watchGrading(path: string, grader: WatchGrader, listener: WatchListener): Watch {
  let running = new AbortController();
  let gradedFingerprint = '';

  async function gradeNow(): Promise<void> {
    running.abort();
    const controller = new AbortController();
    running = controller;
    const before = fingerprintWithImports(path);
    gradedFingerprint = before;
    listener.started();
    try {
      const record = await grader.grade(controller.signal, (early) => listener.early?.(early));
      if (controller.signal.aborted) return;
      if (fingerprintWithImports(path) !== before) return void gradeNow();
      listener.graded(record);
      const withErrors = await grader.withTypeErrors(record, controller.signal);
      if (!controller.signal.aborted && (withErrors.typeErrors?.length || hasTraps(withErrors)))
        listener.typed(withErrors);
    } catch (error) {
      if (!wasCancelled(error)) listener.failed(error as Error);
    }
  }

  const watch = watchFile(path, () => void gradeNow());
  void gradeNow();
  // The watcher misses saves that happen before it's ready.
  const ready = watch.ready.then(() => {
    if (fingerprintWithImports(path) !== gradedFingerprint) void gradeNow();
  });
  return {
    ready,
    stop: async () => {
      running.abort();
      await watch.stop();
    },
  };
}
