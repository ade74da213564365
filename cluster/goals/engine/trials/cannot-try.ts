/** A check cannot try something here, and must not guess. The message completes "The check can't ...", and says what to do. */
export class CannotTry extends Error {}

/** For `catch`: what a check answers in place of a verdict. */
export function tellUntried(error: unknown): string {
  if (error instanceof CannotTry) return `The check can't ${error.message}`;
  throw error;
}
