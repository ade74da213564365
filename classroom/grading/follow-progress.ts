import type { ClassData } from '../store/class-data.ts';
import type { ClassProgress } from '../store/job-queue.ts';

/** To count takes longer with each learner: at most this part of the time goes to it. Many workers do it at once. */
const mostShare = { teacher: 0.02, worker: 0.005 };
const leastPauseMs = 1000;

/** Tells again and again how far a class is that many computers grade. Gives a function that ends it. */
export function followProgress(
  book: Pick<ClassData, 'progress'>,
  show: (progress: ClassProgress) => void,
  who: keyof typeof mostShare,
): () => void {
  let timer: NodeJS.Timeout | undefined;
  let isOver = false;
  const look = async () => {
    const started = Date.now();
    const progress = await book.progress().catch(() => null);
    if (isOver) return;
    if (progress) show(progress);
    timer = setTimeout(look, Math.max(leastPauseMs, (Date.now() - started) / mostShare[who]));
  };
  timer = setTimeout(look, leastPauseMs);
  return () => {
    isOver = true;
    clearTimeout(timer);
  };
}
