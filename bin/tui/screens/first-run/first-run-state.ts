/** The state of the screen that offers to create the workspace. */
export interface FirstRunState {
  readonly kind: 'first-run';
  /** Why the workspace couldn't be created. */
  readonly error: string | null;
}

export const initialFirstRunState: FirstRunState = { kind: 'first-run', error: null };
