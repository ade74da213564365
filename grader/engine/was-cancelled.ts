/** Returns whether an error means that a grading was canceled. */
export function wasCancelled(error: unknown): boolean {
  return error instanceof Error && error.name === 'GradingCancelled';
}
