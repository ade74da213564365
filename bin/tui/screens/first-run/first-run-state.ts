/** Before there is a workspace: the learner is asked whether to make one. */
export interface FirstRunState {
  readonly kind: 'first-run';
  /** Why it could not be made. */
  readonly error: string | null;
}

/** The screen as it is when it opens. */
export const openedFirstRun: FirstRunState = { kind: 'first-run', error: null };
