import type { Goal, LiveCluster, MachineAction, Ports } from '../ports.ts';
import type { Action } from './action.ts';
import { troubleText } from './trouble.ts';

/** How long until it is looked again whether a cluster runs, which is cheap. */
const lookEveryMs = 2000;

/** The running cluster, as long as its screen is in front. One that starts or ends meanwhile is noticed. */
export class LiveView {
  private cluster: LiveCluster | undefined;
  /** Counts the visits: what an earlier one still finds comes too late. */
  private visit = 0;
  private follows = false;
  private goal: Goal | undefined;
  private starting: Promise<void> | undefined;
  private stop: () => void = () => {};

  constructor(
    private readonly ports: Pick<Ports, 'cluster' | 'clock' | 'log'>,
    private readonly dispatch: (action: Action) => void,
  ) {}

  /** Shows the cluster that runs, or the next one that does. A goal can have a cluster of its own. */
  follow(goal?: Goal): void {
    // A screen that has just opened has no picture yet, so it is looked again if a goal is about.
    if (this.follows && !goal && !this.goal) return;
    this.goal = goal;
    this.follows = true;
    void this.look(true);
  }

  leave(): void {
    this.follows = false;
    this.letGo();
  }

  /** Starts a cluster, which is shown then. */
  async start(): Promise<void> {
    try {
      // Whoever leaves while it starts, and comes back, starts no second one.
      this.starting ??= this.ports.cluster.start();
      await this.starting;
    } catch (error) {
      const trouble = troubleText(error as Error, this.ports.log);
      this.dispatch({ type: 'cluster-absent', error: trouble });
      return;
    } finally {
      this.starting = undefined;
    }
    if (this.follows && !this.cluster) await this.look(true);
  }

  async interfere(deed: MachineAction, note: string): Promise<void> {
    await this.cluster?.interfere(deed);
    this.dispatch({ type: 'interfered', note });
  }

  /** Tells only the first time that there is none: as long as nothing happens, nothing is drawn. */
  private async look(isFirst: boolean): Promise<void> {
    this.letGo();
    const { visit } = this;
    const cluster = await this.ports.cluster.connect(this.goal).catch((error: Error) => {
      if (isFirst) troubleText(error, this.ports.log);
      return undefined;
    });
    if (visit !== this.visit) return cluster?.close();
    if (cluster) return this.show(cluster);
    if (isFirst) this.dispatch({ type: 'cluster-absent', error: null });
    this.stop = this.ports.clock.after(lookEveryMs, () => void this.look(false));
  }

  private show(cluster: LiveCluster): void {
    const { visit } = this;
    this.cluster = cluster;
    const unfollow = cluster.follow((view) => this.dispatch({ type: 'cluster-seen', view }));
    this.stop = () => {
      unfollow();
      cluster.close();
    };
    const lookAgain = () => {
      if (visit === this.visit) void this.look(true);
    };
    cluster.ended.then(lookAgain, lookAgain);
  }

  /** Lets go of the cluster that is shown, and of the wait for the next. */
  private letGo(): void {
    this.visit += 1;
    this.stop();
    this.stop = () => {};
    this.cluster = undefined;
  }
}
