import type { ChildProcess } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TestPostgres } from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { type Random, seededRandom } from '../../../libraries/kit/random.ts';
import { type ExitResult, killRandomProcess, startCourse, waitForExit } from './course-process.ts';

/** The faults to inject while a class is being graded. */
export interface FaultOptions {
  readonly server: TestPostgres;
  readonly kills: number;
  /** The number of database restarts. */
  readonly restarts: number;
  readonly seed: number;
}

/** Runs the teacher's command plus two worker processes, and restarts any that have exited. */
class GraderPool {
  readonly #commands: readonly (readonly string[])[];
  readonly #running: ChildProcess[];
  /** The last exit result of the teacher's command, or undefined while it's running. */
  teacherExit: ExitResult | undefined;

  constructor(teacher: readonly string[], server: TestPostgres) {
    const database = ['--database', server.address, '--jobs', '1'];
    const worker = ['class', 'work', ...database];
    this.#commands = [[...teacher, ...database], worker, worker];
    this.#running = this.#commands.map((_, index) => this.#start(index));
  }

  /** Kills a random process belonging to one of the three commands. */
  kill(random: Random): boolean {
    return killRandomProcess(this.#running[random.intn(this.#running.length)]!, random);
  }

  restartExited(): void {
    this.#running.forEach((child, index) => {
      const hasExited = child.exitCode !== null || child.signalCode !== null;
      if (hasExited) this.#running[index] = this.#start(index);
    });
  }

  /** Waits for all commands to exit. The workers exit on their own when no jobs are left. */
  async waitForAll(): Promise<void> {
    for (const child of this.#running) {
      if (child.exitCode === null && child.signalCode === null)
        await new Promise((resolve) => child.once('exit', resolve));
    }
  }

  #start(index: number): ChildProcess {
    const child = startCourse(...this.#commands[index]!);
    const end = waitForExit(child);
    if (index === 0) {
      this.teacherExit = undefined;
      end.then((exit) => {
        this.teacherExit = exit;
      });
    }
    return child;
  }
}

/**
 * Grades a class with three workers while killing them at random and restarting the database.
 * Returns the number of faults injected and the exit result of the teacher's command.
 */
export async function gradeWithWorkers(
  teacher: readonly string[],
  { server, kills, restarts, seed }: FaultOptions,
): Promise<{ readonly kills: number; readonly restarts: number; readonly end: ExitResult }> {
  const random = seededRandom(seed);
  const graders = new GraderPool(teacher, server);
  let killed = 0;
  let restarted = 0;
  while (!isFinished(graders.teacherExit)) {
    await sleep(100 + random.intn(900));
    if (killed < kills && graders.kill(random)) killed += 1;
    if (restarted < restarts && killed * (restarts + 1) > kills * (restarted + 1)) {
      await server.stop(random.intn(2) === 0 ? 'SIGINT' : 'SIGQUIT');
      await sleep(random.intn(1500));
      await server.run();
      restarted += 1;
    }
    if (!isFinished(graders.teacherExit)) graders.restartExited();
  }
  await graders.waitForAll();
  return { kills: killed, restarts: restarted, end: graders.teacherExit! };
}

/**
 * Checks whether grading ran to completion. Broken submissions also cause a nonzero exit code, so it
 * looks at the output.
 */
function isFinished(exit: ExitResult | undefined): exit is ExitResult {
  return exit !== undefined && /Class report: .*\n/.test(exit.out);
}
