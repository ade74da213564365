import type { Duplex } from 'node:stream';
import { lowerFirst } from '../../text/words.ts';
import type { SandboxStrength } from './command.ts';
import { type SandboxProcess, startSandbox } from './sandbox-process.ts';
import { getSandboxProgram } from './sandbox-program.ts';
import { getSandboxReport, guessStrength, hasProbed, suggestIsolation } from './strength.ts';

/**
 * `required`: bubblewrap or fail. `auto`: the strongest sandbox available. `none`: a plain child
 * process.
 */
export type SandboxPolicy = 'auto' | 'required' | 'none';

/**
 * Thrown when the pool is closed, or when bubblewrap is required and this machine doesn't have it.
 */
export class NoSandboxError extends Error {
  override readonly name = 'NoBox';
}

/** More than a whole grading can use, so that only the watchdog decides a verdict. */
export const cpuSeconds = 600;
/**
 * Limits how often one owner can reuse a sandbox, because its CPU limit counts from the start of
 * the process.
 */
const maxFilesPerSandbox = 100;

/**
 * Hands out the sandbox processes that run learner code, and keeps one prestarted to hide the
 * startup time. A used sandbox is only handed out again for a file from the same owner (learner),
 * because one file could find what another left in the process.
 */
export class SandboxPool {
  private prestarted: SandboxProcess | undefined;
  /** A used sandbox that is waiting for the same owner's next file. */
  private idle:
    | { readonly sandbox: SandboxProcess; readonly owner: string | undefined }
    | undefined;
  private readonly running = new Set<SandboxProcess>();
  private knownStrength: SandboxStrength | undefined;
  private closed = false;
  private readonly fileCounts = new WeakMap<SandboxProcess, number>();

  /** `program` returns the script to run in the sandboxes. Tests substitute hostile ones. */
  constructor(
    private readonly policy: SandboxPolicy,
    private readonly program: () => string = getSandboxProgram,
    /** Receives each sandbox's debugger stream. */
    private readonly onDebugStream?: (stream: Duplex) => void,
  ) {}

  /** The strength of the sandboxes that this pool hands out. */
  get strength(): SandboxStrength {
    this.knownStrength ??= this.policy === 'none' ? 'process' : guessStrength();
    return this.knownStrength;
  }

  /** Prestarts a sandbox unless one is waiting. Never throws, because `take` reports any error. */
  prepare(): void {
    try {
      if (this.satisfiesPolicy() && !this.closed && !this.idle) this.prestarted ??= this.start();
    } catch {
      // take() will retry.
    }
  }

  /**
   * Returns a fresh sandbox, or one that has only run this owner's files. Throws
   * NoSandboxError if bubblewrap is required but unavailable.
   */
  take(owner?: string): SandboxProcess {
    if (this.closed) throw new NoSandboxError('the grader is closed');
    if (!this.satisfiesPolicy())
      throw new NoSandboxError(
        `a sandbox is required, but ${lowerFirst(getSandboxReport().meaning)} ${suggestIsolation()}`,
      );
    const sandbox = this.takeIdle(owner) ?? this.takeFresh();
    this.fileCounts.set(sandbox, (this.fileCounts.get(sandbox) ?? 0) + 1);
    return sandbox;
  }

  /** Returns whether the sandbox ran another file before the current one. */
  isReused(sandbox: SandboxProcess): boolean {
    return this.fileCounts.get(sandbox)! > 1;
  }

  /** Returns the idle sandbox if it belongs to this owner, and discards it otherwise. */
  private takeIdle(owner: string | undefined): SandboxProcess | undefined {
    const { idle } = this;
    this.idle = undefined;
    if (idle && (owner === undefined || idle.owner !== owner)) this.discard(idle.sandbox);
    else return idle?.sandbox;
  }

  private takeFresh(): SandboxProcess {
    const sandbox = this.prestarted ?? this.start();
    this.prestarted = undefined;
    return sandbox;
  }

  /**
   * Call after a sandbox fails to start. Probes what this machine really supports and falls back to
   * that. Returns false if there is nothing else to try.
   */
  fallBack(): boolean {
    this.discardPrestarted();
    // The first probe may also find another way to start a sandbox of the same strength.
    const isFirstProbe = this.policy !== 'none' && !hasProbed();
    const probed = this.policy === 'none' ? 'process' : getSandboxReport().strength;
    if (probed === this.strength && !isFirstProbe) return false;
    this.knownStrength = probed;
    return true;
  }

  /** Returns a sandbox to the pool, to be reused for the same owner's next file. */
  release(sandbox: SandboxProcess, owner: string | undefined): void {
    if (this.closed || this.idle || this.fileCounts.get(sandbox)! >= maxFilesPerSandbox)
      this.discard(sandbox);
    else this.idle = { sandbox, owner };
  }

  /** Discards the released sandbox once its owner has no more files. */
  discardIdle(): void {
    this.takeIdle(undefined);
  }

  /** Kills a sandbox and forgets it. */
  discard(sandbox: SandboxProcess): void {
    sandbox.close();
    this.running.delete(sandbox);
  }

  /** Kills every sandbox and resolves once they have all exited. */
  async close(): Promise<void> {
    this.closed = true;
    this.discardPrestarted();
    const gone = Array.from(this.running, (sandbox) => sandbox.exited);
    for (const sandbox of this.running) this.discard(sandbox);
    await Promise.all(gone);
  }

  private satisfiesPolicy(): boolean {
    return this.policy !== 'required' || this.strength === 'bubblewrap';
  }

  private discardPrestarted(): void {
    if (this.prestarted) this.discard(this.prestarted);
    this.prestarted = undefined;
  }

  private start(): SandboxProcess {
    const { strength, onDebugStream } = this;
    const seconds = onDebugStream ? 'unlimited' : cpuSeconds;
    const sandbox = startSandbox({
      strength,
      program: this.program(),
      cpuSeconds: seconds,
      onDebugStream,
    });
    this.running.add(sandbox);
    return sandbox;
  }
}
