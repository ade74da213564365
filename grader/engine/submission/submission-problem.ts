import type { SourceLocation } from '../../verdict/record.ts';

/**
 * Thrown when a learner's file can't be graded: it's missing, too large or not valid TypeScript.
 */
export class SubmissionProblem extends Error {
  override readonly name = 'SubmissionProblem';
  constructor(
    readonly kind: 'missing' | 'unreadable' | 'syntax',
    message: string,
    readonly at: SourceLocation | null = null,
  ) {
    super(message);
  }
}
