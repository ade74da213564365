import type { ChannelDescriptors } from '../boundary/frame.ts';
import type { SandboxLoss } from '../boundary/loss-errors.ts';
import { afterOwnTime } from '../sandbox/own-time.ts';
import type { SandboxPool } from '../sandbox/sandbox-pool.ts';
import type { SandboxProcess } from '../sandbox/sandbox-process.ts';
import { findStartFault } from '../sandbox/start-fault.ts';
import { lossOf } from './loss.ts';
import type { Submission } from './submission/submission.ts';
import type { SandboxRejection, ThreadRequest, ThreadResponses } from './thread/protocol.ts';

/** Nothing of the learner's runs while a box starts. */
const startLimitMs = 20_000;
/** How often in a row a box may fail to start, with nothing weaker left to try. */
const startsAllowed = 3;
/** How long a process may outlive its channel. */
const lingerMs = 300;

/** The box that one learner's code runs in at present, as the main thread has it: one after the other, from a supply. */
export class CurrentBox {
  private box: SandboxProcess | undefined;
  private killedFor: SandboxLoss | Promise<SandboxLoss> | undefined;
  private failedStarts = 0;
  private startTimer: NodeJS.Timeout | undefined;
  /** Did one of its boxes hold other files before? */
  private hasServed = false;
  private spoiled = false;

  /** `owner` is whose code it is, where a box may hold several files of theirs. */
  constructor(
    private readonly supply: SandboxPool,
    private readonly owner?: string,
  ) {}

  /** Was a box lost in which other files had run before? */
  get wasSpoiled(): boolean {
    return this.spoiled;
  }

  /** A box was lost in this grading. */
  noteLoss(): void {
    this.spoiled ||= this.hasServed;
  }

  get process(): SandboxProcess | null {
    return this.box ?? null;
  }

  /** Takes another box in the place of this one; `previousFailed` says that this one did not even start. */
  next(previousFailed: boolean): ChannelDescriptors | SandboxRejection {
    if (this.box && !previousFailed) this.noteLoss();
    this.close();
    if (this.spoiled) return { refused: 'over', message: 'grading is restarting' };
    if (previousFailed && !this.mayRetry()) return noBox(findStartFault()?.message ?? doctorKnows);
    try {
      const box = this.supply.take(this.owner);
      this.box = box;
      this.hasServed ||= this.supply.isReused(box);
      this.startTimer = setTimeout(() => box.kill(), startLimitMs);
      return box.ends;
    } catch (error) {
      return noBox((error as Error).message);
    }
  }

  /** Answers what the thread asks that runs the learner's code; `next` takes a box for it, where it may have another. */
  async answer(
    question: ThreadRequest,
    files: Pick<Submission, 'importModule'>,
    next: (previousFailed: boolean) => ThreadResponses['box'],
  ): Promise<ThreadResponses[ThreadRequest['ask']]> {
    switch (question.ask) {
      case 'box':
        return next(question.previousFailed);
      case 'why-lost':
        return this.whyGone();
      case 'module':
        return files.importModule(question.from, question.specifier);
    }
  }

  /** It has said that it is ready. */
  noteReady(): void {
    clearTimeout(this.startTimer);
    this.failedStarts = 0;
  }

  /** Ends what runs in it; the first reason counts. */
  kill(reason?: SandboxLoss): void {
    this.killedFor ??= reason;
    this.box?.kill();
  }

  /** Ends what takes too long, once it has said where it is. */
  stop(reason: SandboxLoss): void {
    this.killedFor ??= this.box ? askPlace(this.box, reason) : reason;
  }

  /** Why it is gone. Its channel is closed, so its process should be too; one that lives on is not waited for. */
  private async whyGone(): Promise<SandboxLoss> {
    const { box } = this;
    if (this.killedFor) return this.killedFor;
    if (!box) return lossOf({ code: null, signal: null });
    const cancelKill = afterOwnTime(box.pid, lingerMs, () => box.kill());
    const end = await box.exited;
    cancelKill();
    return lossOf(end);
  }

  /** Ends the box for good, or gives it back when it was left ready. Only when the thread no longer waits on it. */
  close(leftReady = false): void {
    clearTimeout(this.startTimer);
    if (this.box && leftReady) this.supply.release(this.box, this.owner);
    else if (this.box) this.supply.discard(this.box);
    this.box = undefined;
    this.killedFor = undefined;
  }

  private mayRetry(): boolean {
    this.failedStarts += 1;
    if (this.failedStarts < startsAllowed) return true;
    this.failedStarts = 0;
    return this.supply.fallBack();
  }
}

async function askPlace(box: SandboxProcess, reason: SandboxLoss): Promise<SandboxLoss> {
  const stack = await box.interrupt();
  box.kill();
  return { ...reason, stack };
}

const doctorKnows =
  'the sandbox failed to start on this machine; run "npx course doctor" for details';

function noBox(message: string): SandboxRejection {
  return { refused: 'no-box', message };
}
