import {
  type GoalCluster,
  type GoalRules,
  Outage,
  type OutageStatus,
} from '../../../../cluster/index.ts';
import { t } from '../../../../text/messages.ts';
import { checkOnce, checkUntilSettled } from './follow-goal.ts';
import { describeOutage } from './outage-wording.ts';

/** Decides whether a goal is reached. For an outage, that includes its second stage. */
export class GoalJudge {
  readonly #checkRules: () => Promise<string | undefined>;
  readonly #outage: Outage | undefined;
  readonly #prompt: () => string;
  #status: OutageStatus | undefined;

  /** `prompt` tells the learner how to start an outage's trial. */
  constructor(cluster: GoalCluster, { check, outage }: GoalRules, prompt?: () => string) {
    this.#checkRules = () => checkOnce(() => check(cluster));
    this.#outage = outage && new Outage(cluster, this.#checkRules, outage);
    this.#prompt =
      prompt ??
      (() =>
        t("When you're ready, start the test: `npx course cluster goal {name} --check`", {
          name: cluster.namespace,
        }));
  }

  /** An outage's status at the last check. */
  get status(): OutageStatus | undefined {
    return this.#status;
  }

  /** Whether the last check found an outage's trial in progress. */
  get isTrialRunning(): boolean {
    return this.#status?.stage === 'trial';
  }

  /** Returns what's still missing, or undefined if the goal is reached. Never starts a trial. */
  readonly check = async (): Promise<string | undefined> =>
    this.#outage ? this.#describe(await this.#outage.getStatus()) : this.#checkRules();

  /**
   * Checks the goal because the learner asked for it. That starts an outage's trial, provided that
   * service is restored and the learner already knew about the second stage. `superviseTrial`
   * runs the trial, so that it can show its progress and interrupt it.
   */
  async checkOnRequest(
    superviseTrial: (runTrial: Outage['runTrial']) => Promise<OutageStatus>,
  ): Promise<string | undefined> {
    const outage = this.#outage;
    if (!outage) return checkUntilSettled(this.check);
    const wasAnnounced = outage.isAnnounced;
    let missing: string | undefined;
    const unsettled = await checkUntilSettled(async () => {
      missing = await this.check();
      return this.#status?.stage === 'restore' ? missing : undefined;
    });
    if (unsettled !== undefined) return unsettled;
    if (!wasAnnounced || this.#status?.stage !== 'prevent') return missing;
    return this.#describe(await superviseTrial(outage.runTrial.bind(outage)));
  }

  /** Runs an outage's trial if service is restored. Resolves to false if it isn't. */
  async tryTrial(interrupt: AbortSignal): Promise<boolean> {
    const stage = (await this.#outage?.getStatus())?.stage;
    if (stage === 'prevent') await this.#outage?.runTrial(undefined, interrupt);
    return stage !== 'restore';
  }

  #describe(status: OutageStatus): string | undefined {
    this.#status = status;
    return describeOutage(status, this.#prompt());
  }
}
