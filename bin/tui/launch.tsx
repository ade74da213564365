import { constants } from 'node:os';
import { isWindows } from '../../platform/index.ts';
import { isScreenReader } from '../terminal.ts';
import type { Ports, ResultRecord } from './ports.ts';
import type { Destination } from './session/addresses.ts';
import { Session } from './session/session.ts';
import { sendConsoleToLog } from './terminal/console-to-log.ts';
import { LastWill } from './terminal/last-will.ts';
import { Stage } from './terminal/stage.tsx';
import { themeFor } from './theme.ts';

/** How the course was left. The terminal is as it was before; the caller prints. */
export interface ExitSummary {
  /** `signal` is the number of the signal that ended it. */
  readonly reason: 'quit' | { readonly signal: number } | { readonly crash: Error };
  /** The last verdict of this sitting. */
  readonly lastVerdict: ResultRecord | null;
  /** Where notes about a crash are. */
  readonly log: string;
}

/** What is around the terminal and has addresses, as a page does. It needs a workspace. */
export interface Surroundings {
  /** Opens in the place of what the learner left. */
  readonly start: Destination | undefined;
  /** Gets the session when it has begun. */
  attend(session: Session): void;
}

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Opens the course in this process's terminal; resolves when it is left, however that happens. Needs a terminal.
 * Rejects when the course's content cannot be read; the terminal is untouched then.
 */
export async function openCourse(ports: Ports, around?: Surroundings): Promise<ExitSummary> {
  const { stdin, stdout, env } = process;
  const spoken = isScreenReader(env);
  const still = spoken || (env.REDUCED_MOTION ?? '0') !== '0';
  const mouse = !spoken && env.COURSE_MOUSE !== '0';
  const theme = themeFor(env);
  const ending = new Ending();
  const crash = (error: Error) => {
    ports.log.write(error.stack ?? String(error));
    ending.reach({ crash: error });
  };
  const lastWill = spoken || isWindows ? null : new LastWill(process.stdout.fd);
  const stage = new Stage({ stdin, stdout, theme, spoken, mouse, lastWill }, crash);
  const session: Session = new Session(
    ports,
    {
      lend: (use) => stage.lend(session, use),
      suspend: () => stage.suspend(session),
      quit: () => ending.reach('quit'),
    },
    { size: stage.size(), ticks: theme.name === 'plain' || spoken, spoken, still, mouse },
    around?.start,
  );
  const restoreConsole = sendConsoleToLog((text) => ports.log.write(text));
  const stopListening = listen(stage, session, (reason) => ending.reach(reason), crash);
  stage.openInForeground(session).catch(crash);
  session.begin();
  around?.attend(session);
  const reason = await ending.whenReached;
  session.close();
  stage.close();
  stopListening();
  restoreConsole();
  stdin.pause();
  return { reason, lastVerdict: session.current().lastVerdict, log: ports.log.path };
}

/** How it ends; the first reason counts. */
class Ending {
  reach!: (reason: ExitSummary['reason']) => void;
  readonly whenReached = new Promise<ExitSummary['reason']>((resolve) => {
    this.reach = resolve;
  });
}

/** Size changes, signals and errors that nobody caught. */
function listen(
  stage: Stage,
  session: Session,
  end: (reason: ExitSummary['reason']) => void,
  crash: (error: Error) => void,
): () => void {
  const handleResize = () => {
    stage.redraw();
    session.tell({ type: 'resized', size: stage.size() });
  };
  const endBySignal = (_: NodeJS.Signals, signal: number) => end({ signal });
  const wakeUp = () => {
    stage.retake(session).catch(crash);
    handleResize();
  };
  // A terminal that was closed takes nothing any more, and says so.
  const hangUp = () => end({ signal: constants.signals.SIGHUP });
  process.stdout.on('resize', handleResize);
  // Node says nothing if the size is the old one again when it looks, but the terminal has cut the picture.
  process.on('SIGWINCH', handleResize);
  process.stdout.on('error', hangUp);
  process.stdin.on('error', hangUp);
  process.stdin.on('end', hangUp);
  process.on('SIGCONT', wakeUp);
  process.on('uncaughtException', crash);
  process.on('unhandledRejection', crash as (reason: unknown) => void);
  for (const name of signals) process.on(name, endBySignal);
  return () => {
    process.stdout.off('resize', handleResize);
    process.off('SIGWINCH', handleResize);
    process.stdin.off('error', hangUp);
    process.stdin.off('end', hangUp);
    process.off('SIGCONT', wakeUp);
    process.off('uncaughtException', crash);
    process.off('unhandledRejection', crash as (reason: unknown) => void);
    // Not at once: a library that finds itself alone with a signal ends the process on the spot.
    setImmediate(() => {
      for (const name of signals) process.off(name, endBySignal);
    });
  };
}
