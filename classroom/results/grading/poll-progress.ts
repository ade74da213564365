import type { ClassData } from '../../store/class-data.ts';
import type { ClassProgress } from '../../store/job-queue.ts';

/**
 * The maximum fraction of time spent counting progress, which gets slower as the class grows.
 * Workers get less, because many of them poll at once.
 */
const maxTimeShare = { teacher: 0.02, worker: 0.005 };
const minIntervalMs = 1000;

/**
 * Polls the progress of a class that several machines are grading. Returns a function that stops
 * polling.
 */
export function pollProgress(
  data: Pick<ClassData, 'progress'>,
  onProgress: (progress: ClassProgress) => void,
  role: keyof typeof maxTimeShare,
): () => void {
  let timer: NodeJS.Timeout | undefined;
  let isStopped = false;
  const poll = async () => {
    const started = Date.now();
    // The count is only for display.
    const progress = await data.progress().catch(() => null);
    if (isStopped) return;
    if (progress) onProgress(progress);
    timer = setTimeout(poll, Math.max(minIntervalMs, (Date.now() - started) / maxTimeShare[role]));
  };
  timer = setTimeout(poll, minIntervalMs);
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}
