import { isWindows } from '../../platform/index.ts';
import {
  type CancelledError,
  emitInterrupt,
  handOverTerminal,
  withInterrupt,
} from '../interrupt.ts';
import { isScreenReader } from '../terminal.ts';
import type { Ports, ResultRecord } from './ports.ts';
import { Session } from './session/session.ts';
import { sendConsoleToLog } from './terminal/console-to-log.ts';
import { TerminalHost } from './terminal/terminal-host.tsx';
import { TerminalWatchdog } from './terminal/terminal-watchdog.ts';

/** Describes how the UI exited. The terminal has been restored, so the caller can print to it. */
export interface ExitSummary {
  readonly reason: 'quit' | CancelledError | { readonly crash: Error };
  /** The last verdict of this session. */
  readonly lastVerdict: ResultRecord | null;
  /** The path of the log file, which has the details of any crash. */
  readonly logPath: string;
}

/**
 * Runs the UI in this process's terminal, which must be a TTY, and resolves when it exits for any
 * reason. A `Session` holds the state and reaches the rest of the course through `ports`, while a
 * `TerminalHost` renders it and reads input. Rejects without touching the terminal if the course
 * content can't be read.
 */
export function runTerminalUi(ports: Ports): Promise<ExitSummary> {
  return withInterrupt((signal) => runUntilExit(ports, signal));
}

async function runUntilExit(ports: Ports, signal: AbortSignal): Promise<ExitSummary> {
  const { stdin, stdout, env } = process;
  const screenReader = isScreenReader(env);
  const reducedMotion = screenReader || (env.REDUCED_MOTION ?? '0') !== '0';
  const mouse = !screenReader && env.COURSE_MOUSE !== '0';
  const exit = Promise.withResolvers<ExitSummary['reason']>();
  signal.addEventListener('abort', () => exit.resolve(signal.reason));
  const crash = (error: Error) => {
    ports.log.write(error.stack ?? String(error));
    exit.resolve({ crash: error });
  };
  const watchdog = screenReader || isWindows ? null : new TerminalWatchdog(process.stdout.fd);
  const terminal = new TerminalHost({ stdin, stdout, env, screenReader, mouse, watchdog }, crash);
  const session: Session = new Session(
    ports,
    {
      handOver: (use) => handOverTerminal(() => terminal.handOver(session, use)),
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
  const removeListeners = addProcessListeners(terminal, session, crash);
  terminal.openInForeground(session).catch(crash);
  session.start();
  const reason = await exit.promise;
  session.close();
  await terminal.closeAfterReply();
  removeListeners();
  restoreConsole();
  stdin.pause();
  return { reason, lastVerdict: session.current().lastVerdict, logPath: ports.log.path };
}

/** Handles resizes, `fg` and uncaught errors. Returns a function that removes the listeners. */
function addProcessListeners(
  terminal: TerminalHost,
  session: Session,
  crash: (error: Error) => void,
): () => void {
  const handleResize = () => {
    terminal.redraw();
    session.dispatch({ type: 'resized', size: terminal.size() });
  };
  const handleResume = () => {
    terminal.reclaim(session).catch(crash);
    handleResize();
  };
  // Once the terminal is closed, its streams report an error or end.
  const handleHangUp = () => emitInterrupt('SIGHUP');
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
  return () => {
    process.stdout.off('resize', handleResize);
    process.off('SIGWINCH', handleResize);
    process.stdout.off('error', handleHangUp);
    process.stdin.off('error', handleHangUp);
    process.stdin.off('end', handleHangUp);
    process.off('SIGCONT', handleResume);
    process.off('uncaughtException', crash);
    process.off('unhandledRejection', crash as (reason: unknown) => void);
  };
}
