/** A minimal observable store that doesn't depend on React. */
export class Store<T> {
  private readonly listeners = new Set<() => void>();
  private depth = 0;
  private changed = false;

  constructor(private value: T) {}

  readonly current = (): T => this.value;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  set(value: T): void {
    this.batch(() => {
      this.changed ||= value !== this.value;
      this.value = value;
    });
  }

  /** Runs `update` and notifies listeners once at the end, however many changes it makes. */
  batch(update: () => void): void {
    this.depth += 1;
    try {
      update();
    } finally {
      this.depth -= 1;
    }
    if (this.depth > 0 || !this.changed) return;
    this.changed = false;
    for (const listener of this.listeners) listener();
  }
}
