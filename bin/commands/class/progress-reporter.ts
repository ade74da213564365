import type { ClassProgress } from '../../../classroom/index.ts';
import { clearLine } from '../../terminal.ts';

const logIntervalMs = 10_000;

interface ProgressReporter {
  show(progress: ClassProgress): void;
  /** Adds the trial that a final project has reached, since no job may finish for minutes. */
  showProject(text: string): void;
  end(): void;
}

/**
 * Reports grading progress on stderr: one updating line on a terminal, or a new line every ten
 * seconds otherwise.
 */
export function createProgressReporter(): ProgressReporter {
  const stream = process.stderr;
  const started = Date.now();
  let initial: ClassProgress | undefined;
  let latest: ClassProgress | undefined;
  let trial: string | undefined;
  let lastLoggedAt = started;
  const print = (): void => {
    // A project takes anything from seconds to minutes, so the jobs so far predict nothing.
    const since = trial === undefined ? initial! : latest!;
    const counts = latest && describeProgress(latest, since, Date.now() - started);
    const text = [counts, trial].filter(Boolean).join('. ');
    // Only the last row of a wrapped line could be cleared.
    if (stream.isTTY) stream.write(`${clearLine}${text.slice(0, (stream.columns || 80) - 1)}`);
    else if (Date.now() - lastLoggedAt >= logIntervalMs) {
      lastLoggedAt = Date.now();
      stream.write(`${text}\n`);
    }
  };
  return {
    show(progress) {
      if (progress.done !== latest?.done) trial &&= '';
      initial ??= progress;
      latest = progress;
      print();
    },
    showProject(text) {
      trial = text;
      print();
    },
    end: () => void (stream.isTTY && (initial || trial) && stream.write(clearLine)),
  };
}

/** Formats the progress as `120 of 300 graded, 14.2 per second, about 13 s left`. */
export function describeProgress(
  { done, all }: ClassProgress,
  initial: ClassProgress,
  elapsedMs: number,
): string {
  const rate = ((done - initial.done) / elapsedMs) * 1000;
  const counts = `${done} of ${all} graded`;
  if (!(rate > 0) || done === all) return counts;
  return `${counts}, ${rate.toFixed(1)} per second, about ${formatTimeLeft((all - done) / rate)} left`;
}

/** Formats a duration as `45 s`, `12 min` or `3.5 h`. */
export function formatTimeLeft(seconds: number): string {
  if (seconds < 100) return `${Math.ceil(seconds)} s`;
  return seconds < 6000 ? `${Math.ceil(seconds / 60)} min` : `${(seconds / 3600).toFixed(1)} h`;
}
