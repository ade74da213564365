import { beforeAll } from 'vitest';
import { GradingProcess } from '../results/grading/grading-process.ts';
import type { GradingMessage } from '../results/grading/grading-protocol.ts';
import type { TryResult } from '../store/job-queue.ts';

/** Returns the result for a request. `grade` really grades it. */
type Interceptor = (request: GradingMessage, grade: () => Promise<TryResult>) => Promise<TryResult>;

/** Handles the gradings of the class commands that this test file runs in its own process. */
export function interceptGradings(intercept: Interceptor): void {
  beforeAll(() => {
    const { grade } = GradingProcess.prototype;
    // This isn't a spy, because some files restore all of those after each test.
    GradingProcess.prototype.grade = function (request) {
      return intercept(request, () => grade.call(this, request));
    };
    return () => {
      GradingProcess.prototype.grade = grade;
    };
  });
}

/**
 * Makes those commands grade each distinct submission only once, even across classes. Starting a
 * grading process and its sandbox costs more than the rest of a command, and most tests of a class
 * submit the same few files.
 */
export function reuseGradings(): void {
  const results = new Map<string, TryResult>();
  interceptGradings(async (request, grade) => {
    // The owner is the hash of the submission's files.
    const key = JSON.stringify([request.exercise.id, request.owner, request.file]);
    const result = results.get(key) ?? (await grade());
    if ('record' in result) results.set(key, result);
    return structuredClone(result);
  });
}
