import { constants } from 'node:os';
import { isWindows } from '../../platform/index.ts';
import { isScreenReader } from '../terminal.ts';
import type { Ports, ResultRecord } from './ports.ts';
import { Session } from './session/session.ts';
import { sendConsoleToLog } from './terminal/console-to-log.ts';
import { TerminalHost } from './terminal/terminal-host.tsx';
import { TerminalWatchdog } from './terminal/terminal-watchdog.ts';

/** Describes how the UI exited. The terminal has been restored, so the caller can print to it. */
export interface ExitSummary {
  /** `signal` is the number of the signal that stopped the UI. */
  readonly reason: 'quit' | { readonly signal: number } | { readonly crash: Error };
  /** The last verdict of this session. */
  readonly lastVerdict: ResultRecord | null;
  /** The path of the log file, which has the details of any crash. */
  readonly logPath: string;
}

const exitSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Runs the UI in this process's terminal, which must be a TTY, and resolves when it exits for any
 * reason. A `Session` holds the state and reaches the rest of the course through `ports`, while a
 * `TerminalHost` renders it and reads input. Rejects without touching the terminal if the course
 * content can't be read.
 */
export async function runTerminalUi(ports: Ports): Promise<ExitSummary> {
  const { stdin, stdout, env } = process;
  const screenReader = isScreenReader(env);
  const reducedMotion = screenReader || (env.REDUCED_MOTION ?? '0') !== '0';
  const mouse = !screenReader && env.COURSE_MOUSE !== '0';
  const exit = new ExitLatch();
  const crash = (error: Error) => {
    ports.log.write(error.stack ?? String(error));
    exit.resolve({ crash: error });
  };
  const watchdog = screenReader || isWindows ? null : new TerminalWatchdog(process.stdout.fd);
  const terminal = new TerminalHost({ stdin, stdout, env, screenReader, mouse, watchdog }, crash);
  const session: Session = new Session(
    ports,
    {
      handOver: (use) => terminal.handOver(session, use),
      suspend: () => terminal.suspend(session),
      quit: () => exit.resolve('quit'),
    },
    {
      size: terminal.size(),
      showBackticks: terminal.theme.name === 'plain' || screenReader,
      screenReader,
      reducedMotion,
      mouse,
    },
  );
  const restoreConsole = sendConsoleToLog((text) => ports.log.write(text));
  const removeListeners = addProcessListeners(
    terminal,
    session,
    (reason) => exit.resolve(reason),
    crash,
  );
  terminal.openInForeground(session).catch(crash);
  session.start();
  const reason = await exit.reason;
  session.close();
  await terminal.backgroundQuery.pending;
  terminal.close();
  removeListeners();
  restoreConsole();
  stdin.pause();
  return { reason, lastVerdict: session.current().lastVerdict, logPath: ports.log.path };
}

/** Resolves with the first exit reason that is reported. */
class ExitLatch {
  resolve!: (reason: ExitSummary['reason']) => void;
  readonly reason = new Promise<ExitSummary['reason']>((resolve) => {
    this.resolve = resolve;
  });
}

/** Handles resizes, signals and uncaught errors. Returns a function that removes the listeners. */
function addProcessListeners(
  terminal: TerminalHost,
  session: Session,
  onExit: (reason: ExitSummary['reason']) => void,
  crash: (error: Error) => void,
): () => void {
  const handleResize = () => {
    terminal.redraw();
    session.dispatch({ type: 'resized', size: terminal.size() });
  };
  const handleSignal = (name: NodeJS.Signals, signal: number) => {
    // Ctrl+C is meant for the program that has the terminal.
    if (name !== 'SIGINT' || !terminal.isHandedOver) onExit({ signal });
  };
  const handleResume = () => {
    terminal.reclaim(session).catch(crash);
    handleResize();
  };
  // Once the terminal is closed, its streams report an error or end.
  const handleHangUp = () => onExit({ signal: constants.signals.SIGHUP });
  process.stdout.on('resize', handleResize);
  // Node emits no resize event if the size has changed back by the time it checks, but the terminal
  // has already cropped the frame.
  process.on('SIGWINCH', handleResize);
  process.stdout.on('error', handleHangUp);
  process.stdin.on('error', handleHangUp);
  process.stdin.on('end', handleHangUp);
  process.on('SIGCONT', handleResume);
  process.on('uncaughtException', crash);
  process.on('unhandledRejection', crash as (reason: unknown) => void);
  for (const name of exitSignals) process.on(name, handleSignal);
  return () => {
    process.stdout.off('resize', handleResize);
    process.off('SIGWINCH', handleResize);
    process.stdin.off('error', handleHangUp);
    process.stdin.off('end', handleHangUp);
    process.off('SIGCONT', handleResume);
    process.off('uncaughtException', crash);
    process.off('unhandledRejection', crash as (reason: unknown) => void);
    // Deferred, because a library that finds it's a signal's only listener kills the process
    // immediately.
    setImmediate(() => {
      for (const name of exitSignals) process.off(name, handleSignal);
    });
  };
}
