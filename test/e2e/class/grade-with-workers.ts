import type { ChildProcess } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TestPostgres } from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { type Random, seededRandom } from '../../../exercises/kit/random.ts';
import { type Ended, killOneOf, startCourse, waitForEnd } from './course-process.ts';

/** What happens to a class while it is graded. */
export interface Troubles {
  readonly server: TestPostgres;
  readonly kills: number;
  /** How often the database restarts. */
  readonly restarts: number;
  readonly seed: number;
}

/** The teacher's command and two that help; whichever is gone is started again, as people would. */
class Graders {
  readonly #commands: readonly (readonly string[])[];
  readonly #running: ChildProcess[];
  /** How the teacher's command ended last, unless it runs. */
  end: Ended | undefined;

  constructor(teacher: readonly string[], server: TestPostgres) {
    const database = ['--database', server.address, '--jobs', '1'];
    const helper = ['class', 'work', ...database];
    this.#commands = [[...teacher, ...database], helper, helper];
    this.#running = this.#commands.map((_, index) => this.#start(index));
  }

  /** Ends a process of one of them at random. */
  kill(random: Random): boolean {
    return killOneOf(this.#running[random.intn(this.#running.length)]!, random);
  }

  startMissing(): void {
    this.#running.forEach((child, index) => {
      const isGone = child.exitCode !== null || child.signalCode !== null;
      if (isGone) this.#running[index] = this.#start(index);
    });
  }

  /** Helpers end by themselves when nothing is left. */
  async waitForAll(): Promise<void> {
    for (const child of this.#running)
      if (child.exitCode === null && child.signalCode === null)
        await new Promise((resolve) => child.once('exit', resolve));
  }

  #start(index: number): ChildProcess {
    const child = startCourse(...this.#commands[index]!);
    const end = waitForEnd(child);
    if (index === 0) {
      this.end = undefined;
      end.then((ended) => {
        this.end = ended;
      });
    }
    return child;
  }
}

/** Grades a class with three workers that are killed at random moments, and a database that restarts. Gives what befell them. */
export async function gradeWithWorkers(
  teacher: readonly string[],
  { server, kills, restarts, seed }: Troubles,
): Promise<{ readonly kills: number; readonly restarts: number; readonly end: Ended }> {
  const random = seededRandom(seed);
  const graders = new Graders(teacher, server);
  let [killed, restarted] = [0, 0];
  while (!isFinished(graders.end)) {
    await sleep(100 + random.intn(900));
    if (killed < kills && graders.kill(random)) killed += 1;
    if (restarted < restarts && killed * (restarts + 1) > kills * (restarted + 1)) {
      await server.stop(random.intn(2) === 0 ? 'SIGINT' : 'SIGQUIT');
      await sleep(random.intn(1500));
      await server.run();
      restarted += 1;
    }
    if (!isFinished(graders.end)) graders.startMissing();
  }
  await graders.waitForAll();
  return { kills: killed, restarts: restarted, end: graders.end! };
}

/** Broken entries make it end with 1, as a stop does; what it printed last tells the two apart. */
function isFinished(end: Ended | undefined): end is Ended {
  return end !== undefined && /Class report: .*\n/.test(end.out);
}
