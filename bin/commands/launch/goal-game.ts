import {
  clearGoals,
  findCluster,
  type Goal,
  isStanding,
  loadRules,
  openGoalCluster,
  setUpGoal,
  throwawayOf,
} from '../../../cluster/index.ts';
import type { GoalChecker } from '../../tui/ports.ts';
import { connectGoal } from '../cluster/goal/connect-goal.ts';
import { lookOnce } from '../cluster/goal/follow-goal.ts';
import { tellTrouble } from '../cluster/goal/goal.ts';
import { requireNeeds } from '../cluster/goal/needs.ts';
import { removeAdvice } from '../cluster/goal/wording.ts';

/** The goals of one sitting: it sets them up, looks at them, and knows what stays behind. */
export class GoalGame {
  private readonly closing = new AbortController();
  private change: Promise<unknown> = Promise.resolve();
  /** The goal that was last seen on the learner's own cluster. */
  private standing: string | undefined;
  private hasStartedOwn = false;
  private hasStartedThrowaway = false;

  constructor(
    private readonly workspace: string,
    private readonly startCluster: () => Promise<void>,
  ) {}

  setUp(goal: Goal): Promise<void> {
    return this.run(async () => {
      await requireNeeds(goal);
      if (goal.throwaway) this.hasStartedThrowaway = true;
      else await this.startOwn();
      const rules = await loadRules(goal.name);
      if (!goal.throwaway) this.standing = undefined;
      await setUpGoal(goal, rules, await this.connect(), this.closing.signal);
      if (!goal.throwaway) this.standing = goal.name;
    });
  }

  leave(goal: Goal): Promise<void> {
    return this.run(async () => {
      if (goal.throwaway) return (await throwawayOf(this.workspace)).remove();
      await clearGoals(await this.connect());
      this.standing = undefined;
    });
  }

  /** Undefined when the goal is not set up. While a throwaway cluster runs, shells reach only that one. */
  async open({ name, throwaway: isApart }: Goal): Promise<GoalChecker | undefined> {
    const throwaway = await throwawayOf(this.workspace);
    const isThere = (await throwaway.isRunning())
      ? throwaway.goal === name
      : !isApart && (await findCluster(this.workspace)) !== undefined;
    if (!isThere) return undefined;
    const cluster = await openGoalCluster(name, await this.connect());
    if (!isApart) {
      if (!(await tellTrouble(isStanding(cluster)))) return undefined;
      this.standing = name;
    }
    const { check } = await loadRules(name);
    return () => lookOnce(() => check(cluster));
  }

  /** Ends a set-up that is under way, and removes the throwaway cluster. Gives what stays behind, a line each. */
  async close(): Promise<string[]> {
    this.closing.abort();
    await this.change;
    if (this.hasStartedThrowaway) await (await throwawayOf(this.workspace)).remove();
    return [
      ...(this.standing ? [`The goal "${this.standing}" is still set up.`, removeAdvice] : []),
      ...(this.hasStartedOwn
        ? ['Your cluster is still running. To stop it: npx course cluster down']
        : []),
    ];
  }

  private run(change: () => Promise<void>): Promise<void> {
    const done = tellTrouble(change());
    this.change = done.catch(() => {});
    return done;
  }

  private async startOwn(): Promise<void> {
    if (await findCluster(this.workspace)) return;
    await this.startCluster();
    this.hasStartedOwn = true;
  }

  private connect() {
    return connectGoal({ workspace: this.workspace });
  }
}
