import {
  type ApiError,
  type Controller,
  type Deployment,
  type Random,
  type ReplicaSet,
  revisionOf,
  type Stored,
  seededRandom,
} from 'course/kit';
import { type Choice, type Frame, joinSentences, msg, type SimulationRun, t } from '#simulation';
import { SmallCluster, syncKey, WriteLog } from '#small-cluster';
import { findUndoTarget, listChoices } from './choices.ts';
import { describeConditionChanges, describeWrites } from './describe-writes.ts';
import { type RolloutPart, sizeOf, versionOf } from './part.ts';
import { PodSimulator } from './pod-simulator.ts';
import { drawRollout } from './rollout-picture.ts';
import {
  createInitialDeployment,
  createTemplate,
  findNumericChange,
  type SpecChange,
} from './web-deployment.ts';

const stepMs = 10_000;
const key = 'default/web';
/** In each step, a Pod fails with a chance of one in this many. */
const failureOdds = 12;
/** The colleague releases a new version after this many idle steps. */
const idleStepsBeforeRelease = 2;

/**
 * Simulates rolling updates of the Deployment `web`. The exercise's controller scales the
 * ReplicaSets, and PodSimulator runs their Pods. Until the user takes over, a simulated colleague
 * releases new versions, some of them broken, and rolls back those that get stuck.
 */
export class RolloutWorld implements SimulationRun {
  private readonly cluster = new SmallCluster();
  private readonly log = new WriteLog(this.cluster.server, () => this.cluster.server.revision);
  private readonly queue = this.cluster.queue();
  private readonly random: Random;
  private readonly podSimulator: PodSimulator;
  private readonly controller: Controller;
  private latestVersion = 1;
  private idleSteps = 0;
  /** Set by the user's first choice. It turns off the colleague and random failures. */
  private isManual = false;
  private narration: string[];

  constructor(
    private readonly part: RolloutPart,
    seed: number,
  ) {
    this.random = seededRandom(seed);
    this.podSimulator = new PodSimulator(this.random);
    this.cluster.server.place('deployments', createInitialDeployment());
    const { cluster, log, queue } = this;
    this.controller = new part.DeploymentController({
      client: log.clientOf('controller'),
      queue,
      clock: cluster.clock,
      events: { event: () => {} },
      deployments: cluster.informer('deployments'),
      replicaSets: cluster.informer('replicasets'),
      pods: cluster.informer('pods'),
    });
    for (let step = 0; step < 12 && this.idleSteps <= idleStepsBeforeRelease; step++) this.tick();
    this.narration = [
      t('The Deployment web wants {count} Pods of v1 and has {available} available.', {
        count: sizeOf(this.deployment),
        available: this.podSimulator.listAvailable().length,
      }),
      this.describeLimits(),
    ];
  }

  step(): void {
    this.narration = [...this.runRandomEvents(), ...this.tick()];
  }

  choices(): Choice[] {
    return listChoices(this.view);
  }

  choose(id: string): void {
    this.narration = this.applyChoice(id);
    if (!this.isManual)
      this.narration.push(
        t('From now on, only you change the Deployment, and no Pods fail at random.'),
      );
    this.isManual = true;
  }

  frame(): Frame {
    const { deployment, sets, podSimulator } = this;
    const snapshot = {
      deployment,
      sets,
      podSimulator,
      now: this.cluster.clock.now(),
      ...this.limits,
    };
    return { sentences: this.narration, ...drawRollout(snapshot) };
  }

  private get deployment(): Stored<Deployment> {
    return this.cluster.server.get('deployments', 'default', 'web');
  }

  /** Newest revision first. */
  private get sets(): Stored<ReplicaSet>[] {
    return this.cluster.server
      .list('replicasets')
      .items.sort((a, b) => revisionOf(b) - revisionOf(a));
  }

  private get view() {
    const { deployment, sets } = this;
    const hasAvailablePods = this.podSimulator.listAvailable().length > 0;
    return { deployment, sets, hasAvailablePods, nextVersion: `v${this.latestVersion + 1}` };
  }

  private get limits() {
    const { deployment } = this;
    const { maxSurge, maxUnavailable } = this.part.fencePosts(deployment);
    const replicas = sizeOf(deployment);
    return { maxPods: replicas + maxSurge, minAvailable: replicas - maxUnavailable };
  }

  private get requested(): number {
    return this.sets.reduce((sum, set) => sum + sizeOf(set), 0);
  }

  /** Whether all Pods run the current version and are available. */
  private get isComplete(): boolean {
    const { deployment, sets, podSimulator } = this;
    const [first] = sets.filter((set) => sizeOf(set) > 0 || podSimulator.podsOf(set).length > 0);
    return (
      first !== undefined &&
      versionOf(first) === versionOf(deployment) &&
      sets.every(
        (set) => set === first || (sizeOf(set) === 0 && podSimulator.podsOf(set).length === 0),
      ) &&
      podSimulator.podsOf(first, 'available').length === sizeOf(deployment) &&
      sizeOf(first) === sizeOf(deployment)
    );
  }

  /** Advances ten seconds: the controller syncs, then the ReplicaSets and Pods react. */
  private tick(): string[] {
    const messages = this.sync();
    for (const set of this.sets) messages.push(...this.podSimulator.reconcile(set));
    messages.push(...this.podSimulator.tick());
    for (const set of this.sets)
      this.cluster.server.updateStatus('replicasets', {
        ...set,
        status: this.podSimulator.computeStatus(set),
      });
    this.cluster.clock.advance(stepMs);
    this.idleSteps = this.isComplete ? this.idleSteps + 1 : 0;
    return messages;
  }

  private sync(): string[] {
    this.cluster.deliver();
    const before = this.deployment.status?.conditions;
    const requestedBefore = this.requested;
    const error = syncKey(this.controller, this.queue, key);
    const messages = describeWrites(this.log.takeWrites());
    const { maxPods } = this.limits;
    if (this.requested > Math.max(requestedBefore, maxPods))
      messages.push(
        t('Too many Pods: {requested} are requested, but at most {maxPods} are allowed.', {
          requested: this.requested,
          maxPods,
        }),
      );
    if (error) messages.push(describeSyncError(error));
    if (messages.length === 0) messages.push(this.describeIdle());
    return [...messages, ...describeConditionChanges(before, this.deployment.status?.conditions)];
  }

  private describeIdle(): string {
    const { deployment, requested, limits } = this;
    if (deployment.spec?.paused)
      return t("The Deployment is paused, so the controller doesn't scale anything.");
    if (this.isComplete)
      return t('The Deployment has converged: {count} Pods of {version}, all available.', {
        count: sizeOf(deployment),
        version: versionOf(deployment),
      });
    return t(
      'The Deployment controller waits: {requested} requested, at most {maxPods}; {available} available, at least {minAvailable}.',
      { ...limits, requested, available: this.podSimulator.listAvailable().length },
    );
  }

  /** Lets the colleague release or roll back, or fails a Pod at random. */
  private runRandomEvents(): string[] {
    if (this.isManual) return [];
    const available = this.podSimulator.listAvailable();
    const { deployment } = this;
    if (deployment.status?.conditions?.some(({ reason }) => reason === 'ProgressDeadlineExceeded'))
      return this.undo(
        msg(
          'A colleague rolls back: the Deployment returns to the {version} template, from revision {revision}.',
        ),
      );
    if (this.idleSteps > idleStepsBeforeRelease)
      return this.release(
        msg('A colleague releases {version}, which updates the Deployment template.'),
        this.latestVersion > 1 && this.random.intn(2) === 0,
      );
    const unlucky = this.random.intn(failureOdds) === 0 && available.length > 0;
    return unlucky ? [this.podSimulator.fail(available[this.random.intn(available.length)]!)] : [];
  }

  private applyChoice(id: string): string[] {
    const available = this.podSimulator.listAvailable();
    const numericChange = findNumericChange(id, this.deployment);
    if (numericChange)
      return [...this.edit(numericChange.description, numericChange.change), this.describeLimits()];
    switch (id) {
      case 'release':
      case 'break':
        return this.release(
          msg('You release {version}, which updates the Deployment template.'),
          id === 'break',
        );
      case 'undo':
        return this.undo(
          msg(
            'You roll back: the Deployment returns to the {version} template, from revision {revision}.',
          ),
        );
      case 'pause':
      case 'resume':
        return this.edit(
          id === 'pause' ? t('You pause the Deployment.') : t('You resume the Deployment.'),
          (spec) => {
            spec.paused = id === 'pause';
          },
        );
      default:
        return [this.podSimulator.fail(available[this.random.intn(available.length)]!)];
    }
  }

  private release(message: string, isBroken: boolean): string[] {
    this.latestVersion += 1;
    const version = `v${this.latestVersion}`;
    if (isBroken) this.podSimulator.brokenVersions.add(version);
    return this.edit(
      joinSentences([t(message, { version }), isBroken ? t('Its Pods will crash.') : '']),
      (spec) => {
        spec.template = createTemplate(version);
      },
    );
  }

  private undo(message: string): string[] {
    const target = findUndoTarget(this.view);
    if (typeof target === 'string') return [];
    const version = versionOf(target);
    return this.edit(t(message, { version, revision: revisionOf(target) }), (spec) => {
      spec.template = createTemplate(version);
    });
  }

  private describeLimits(): string {
    const { maxPods, minAvailable } = this.limits;
    return t(
      'At most {maxPods} Pods can be requested, and at least {minAvailable} should be available.',
      { maxPods, minAvailable },
    );
  }

  /** Updates the Deployment's spec, like `kubectl edit`. */
  private edit(description: string, change: SpecChange['change']): string[] {
    const { deployment } = this;
    change(deployment.spec!);
    this.cluster.server.update('deployments', deployment);
    this.idleSteps = 0;
    return [description];
  }
}

function describeSyncError({ code, reason, message }: ApiError): string {
  return t('rollout::The sync fails with {code} {reason} and will be retried: "{message}".', {
    code,
    reason,
    message,
  });
}
