export interface TakeawaysState {
  readonly kind: 'takeaways';
  /** The milestone's id. */
  readonly id: string;
  /** The first visible line. */
  readonly top: number;
}

export function createTakeawaysState(id: string): TakeawaysState {
  return { kind: 'takeaways', id, top: 0 };
}
