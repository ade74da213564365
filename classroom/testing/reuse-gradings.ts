import { beforeAll } from 'vitest';
import { GradingProcess } from '../grading/grading-process.ts';
import type { TryResult } from '../store/job-queue.ts';

/**
 * Makes the commands that a test file runs in its own process grade each distinct submission only
 * once, even across classes. Starting a grading process and its sandbox costs more than the rest of
 * a command, and most tests of a class submit the same few files.
 */
export function reuseGradings(): void {
  beforeAll(() => {
    const { grade } = GradingProcess.prototype;
    const results = new Map<string, TryResult>();
    // This isn't a spy, because some files restore all of those after each test.
    GradingProcess.prototype.grade = async function (request) {
      // The owner is the hash of the submission's files.
      const key = JSON.stringify([request.exercise.id, request.owner, request.file]);
      const result = results.get(key) ?? (await grade.call(this, request));
      if ('record' in result) results.set(key, result);
      return structuredClone(result);
    };
    return () => {
      GradingProcess.prototype.grade = grade;
    };
  });
}
