/** The state of an open screen. `kind` selects its `Screen` definition. */
export interface ScreenState {
  readonly kind: string;
  /** The id of the lesson, exercise or simulation that the screen shows. */
  readonly id?: string;
}
