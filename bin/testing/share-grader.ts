import { afterAll, vi } from 'vitest';
import { Grader } from '../../grader/engine/grader.ts';

/**
 * Makes all the commands that a test file runs in its own process use one grader, because starting
 * a grader takes longer than most gradings. Each file is still graded in a fresh sandbox.
 */
export function shareGrader(): void {
  const grader = Grader.open();
  const spies = [
    vi.spyOn(Grader, 'open').mockReturnValue(grader),
    vi.spyOn(grader, 'close').mockResolvedValue(),
  ];
  afterAll(() => {
    for (const spy of spies) spy.mockRestore();
    return grader.close();
  });
}
