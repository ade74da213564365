import type { Ports } from '../ports.ts';
import type { Action } from './action.ts';
import type { ProgressWrite } from './effect.ts';

/** The reading position is saved once scrolling has stopped for this long. */
const debounceMs = 400;

/** Writes progress to disk and dispatches the result to the screens. */
export class ProgressSaver {
  private pendingWrite: ProgressWrite | null = null;
  private cancelTimer: () => void = () => {};

  constructor(
    private readonly ports: Pick<Ports, 'progress' | 'clock'>,
    private readonly dispatch: (action: Action) => void,
  ) {}

  /** Saves immediately, after any debounced write. */
  save(write: ProgressWrite): void {
    this.flush();
    write(this.ports.progress);
    this.dispatch({ type: 'progress-changed', progress: this.ports.progress.read() });
  }

  /** Saves after a short delay, replacing any write that is still waiting. */
  saveDebounced(write: ProgressWrite): void {
    this.cancelTimer();
    this.pendingWrite = write;
    this.cancelTimer = this.ports.clock.after(debounceMs, () => this.flush());
  }

  /** Performs the debounced write now, if there is one. */
  flush(): void {
    this.cancelTimer();
    const write = this.pendingWrite;
    this.pendingWrite = null;
    if (write) this.save(write);
  }
}
