import { msg, t } from '../../text/messages.ts';

/** Why a sandbox is gone, as reported by the thread that owns it. */
export interface SandboxLoss {
  readonly reason: 'timed-out' | 'ended' | 'memory' | 'starved' | 'limited';
  /** A few words on how the process exited, or an empty string. */
  readonly detail: string;
  /** Where the learner's code was at the time, as reported by the sandbox. */
  readonly stack?: string;
}

/** Thrown when the sandbox process is lost in the middle of a request. */
export class SandboxLostError extends Error {
  override readonly name = 'BoxLost';
  constructor(
    readonly reason: SandboxLoss['reason'] | 'broken',
    detail = '',
  ) {
    super(lossMessages[reason] + (detail && ` (${detail})`));
  }
}

/**
 * Thrown when no new sandbox is available, because grading is over or this machine can't start one.
 * It's never the learner's fault.
 */
export class SandboxUnavailableError extends Error {
  override readonly name = 'BoxRefused';
  constructor(
    message: string,
    readonly reason: 'over' | 'no-box',
  ) {
    super(message);
  }
}

/** Formats an error's message as a sentence, with a capital letter and final punctuation. */
export function formatAsSentence({ message }: Error): string {
  const text = `${message[0]?.toUpperCase() ?? ''}${message.slice(1)}`;
  return /[.!?]$/.test(text) ? text : `${text}.`;
}

/** Returns the error's message for display. The message itself is stored, so it stays English. */
export function translateLoss({ message, reason }: SandboxLostError): string {
  return message.replace(lossMessages[reason], t(lossMessages[reason]));
}

const lossMessages = {
  'timed-out': msg('your code timed out because of an infinite loop or far too much work'),
  ended: msg('your code terminated its own process'),
  memory: msg('your code crashed, most likely because it ran out of memory'),
  starved: msg('this machine is too busy to grade your code; save again when the load has dropped'),
  limited: msg(
    'a resource limit on this machine may have stopped your code; raise it and try again',
  ),
  broken: msg("your code returned a value that the grader can't read"),
};
