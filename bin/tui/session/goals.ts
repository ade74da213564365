import type { Goal, GoalChecker, Ports, ProgressPort } from '../ports.ts';
import type { GoalStatus } from '../screens/goal/goal-state.ts';
import { messages } from '../screens/goal/wording.ts';
import type { Action } from './action.ts';
import type { Keeping } from './keeping.ts';
import { tellRefusal, troubleText } from './trouble.ts';

const lookEveryMs = 500;

/** Sets goals up and removes them, one change after the other, and checks the goal whose screen is in front. */
export class Goals {
  private followed: Goal | null = null;
  /** Counts the visits: what an earlier one still finds comes too late. */
  private visit = 0;
  /** A goal that is half set up can look reached, so no check runs before this is over. */
  private changes: Promise<unknown> = Promise.resolve();
  private cancel: () => void = () => {};

  constructor(
    private readonly ports: Pick<Ports, 'goals' | 'clock' | 'log'>,
    private readonly keeping: Keeping,
    private readonly tell: (action: Action) => void,
  ) {}

  /** Checks this goal until it is reached, if it is set up; null for none. */
  follow(goal: Goal | null): void {
    this.stop();
    this.followed = goal;
    if (goal) void this.watch(goal, () => this.open(goal));
  }

  setUp(goal: Goal): Promise<void> {
    return this.change(goal, async () => {
      await this.ports.goals.setUp(goal);
      this.keep((progress) => progress.keepGoalHint(goal.name, 0));
    });
  }

  leave(goal: Goal): Promise<void> {
    return this.change(goal, async () => {
      await this.ports.goals.leave(goal);
      this.tell({ type: 'said', message: messages.removed });
    });
  }

  private stop(): void {
    this.visit += 1;
    this.cancel();
  }

  private async change(goal: Goal, act: () => Promise<void>): Promise<void> {
    this.stop();
    this.followed = goal;
    const done = this.changes.then(act);
    this.changes = done.catch(() => {});
    try {
      await done;
      this.follow(this.followed);
    } catch (error) {
      if (this.followed === goal) this.stop();
      else this.tell({ type: 'said', message: messages.failed(goal) });
      this.show(goal, 'absent', troubleText(error as Error, this.ports.log));
    }
  }

  private async open(goal: Goal): Promise<GoalChecker | undefined> {
    await this.changes;
    return this.ports.goals.open(goal);
  }

  private async watch(
    goal: Goal,
    open: () => Promise<GoalChecker | undefined>,
    told?: string,
  ): Promise<void> {
    const { visit } = this;
    try {
      const look = await open();
      if (visit !== this.visit) return;
      if (!look) return this.show(goal, 'absent');
      if (told === undefined) this.show(goal, 'playing');
      const missing = await look();
      if (visit !== this.visit) return;
      if (missing === undefined) return this.reach(goal);
      if (missing !== told) this.show(goal, 'playing', missing);
      const again = () => void this.watch(goal, async () => look, missing);
      this.cancel = this.ports.clock.after(lookEveryMs, again);
    } catch (error) {
      if (visit === this.visit)
        this.show(goal, 'absent', troubleText(error as Error, this.ports.log));
    }
  }

  private reach(goal: Goal): void {
    this.keep((progress) => progress.keepGoalReached(goal.name));
    this.show(goal, 'reached');
  }

  /** A disk that refuses does not end the game. */
  private keep(what: (progress: ProgressPort) => void): void {
    tellRefusal(() => this.keeping.keepNow(what), this.tell);
  }

  private show({ name }: Goal, status: GoalStatus, news: string | null = null): void {
    this.tell({ type: 'goal-seen', goal: name, status, news });
  }
}
