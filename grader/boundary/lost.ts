/** Why a box is gone, as the thread that owns it knows. */
export interface Loss {
  readonly reason: 'timed-out' | 'ended' | 'memory' | 'starved';
  /** How the process ended, in a few words; empty when there is nothing to add. */
  readonly detail: string;
  /** Where the learner's code was, as the box says. */
  readonly stack?: string;
}

/** The learner's process is gone in the middle of a request. */
export class BoxLost extends Error {
  override readonly name = 'BoxLost';
  constructor(
    readonly reason: Loss['reason'] | 'broken',
    detail = '',
  ) {
    super(messages[reason] + (detail && ` (${detail})`));
  }
}

/** There is no further box, because the grading is over or because this machine cannot give one: never the learner's fault. */
export class BoxRefused extends Error {
  override readonly name = 'BoxRefused';
  constructor(
    message: string,
    readonly why: 'over' | 'no-box',
  ) {
    super(message);
  }
}

/** What it says, where that stands alone. */
export function asSentence({ message }: Error): string {
  const text = `${message[0]?.toUpperCase() ?? ''}${message.slice(1)}`;
  return /[.!?]$/.test(text) ? text : `${text}.`;
}

const messages = {
  'timed-out': 'your code timed out because of an infinite loop or far too much work',
  ended: 'your code terminated its own process',
  memory: 'your code crashed, most likely because it ran out of memory',
  starved: 'this machine is too busy to grade your code; save again when the load has dropped',
  broken: "your code returned a value that the grader can't read",
};
