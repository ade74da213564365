import { type Random, seededRandom } from 'course/kit';
import { type Choice, createChoice, type Frame, type SimulationRun } from '#simulation';
import { type ClientRequest, RelayClient, SmallCluster, WriteLog } from '#small-cluster';
import { describeWrite } from './describe-write.ts';
import { type Claim, createClaim, createVolume, type Volume, type VolumePart } from './part.ts';
import { drawVolumes } from './volume-picture.ts';

/** How many volumes and claims fit in the picture. */
const maxCounts = { volumes: 6, claims: 6 } as const;
const crashMessage = 'the controller crashes';

/**
 * Simulates binding claims to volumes. Each step starts a new controller and crashes it after one
 * write, to show that a half-finished binding can be resumed. When there is nothing to bind, a
 * simulated colleague adds or deletes objects until the user takes over.
 */
export class VolumeWorld implements SimulationRun {
  private readonly server = new SmallCluster().server;
  private readonly log = new WriteLog(this.server, () => this.server.revision);
  private readonly random: Random;
  private controllerCount = 0;
  private createdCounts = { volumes: 0, claims: 0 };
  /** Set by the user's first choice. It turns off the colleague. */
  private isManual = false;
  private narration: string[];

  constructor(
    private readonly part: VolumePart,
    seed: number,
  ) {
    this.random = seededRandom(seed);
    for (const size of [9, 2, 5]) this.addVolume(size);
    this.addClaim(3);
    this.narration = ['There are three free volumes, and claim-1 wants 3Gi.'];
  }

  step(): void {
    const messages = this.runController();
    this.narration =
      messages.length > 0
        ? messages
        : this.isManual
          ? [this.idleMessage]
          : [this.idleMessage, this.runColleague()];
  }

  choices(): Choice[] {
    const [oldest] = this.claims;
    const disableIfFull = (kind: keyof typeof maxCounts, label: string) =>
      this[kind].length < maxCounts[kind] ? {} : { why: `There's no room for more ${label}.` };
    const released = this.volumes.some(isReleased);
    return [
      { id: 'claim-3', label: 'create a claim for 3Gi', ...disableIfFull('claims', 'claims') },
      { id: 'claim-8', label: 'create a claim for 8Gi', ...disableIfFull('claims', 'claims') },
      oldest
        ? { id: 'delete', label: `delete ${oldest.metadata.name}` }
        : { id: 'delete', label: 'delete a claim', why: 'There are no claims.' },
      { id: 'volume', label: 'add a 3Gi volume', ...disableIfFull('volumes', 'volumes') },
      createChoice('clean', 'remove released volumes', !released && 'No volume is Released.'),
    ];
  }

  choose(id: string): void {
    this.narration = [`You ${this.applyChoice(id).join(' ')}.`];
    if (!this.isManual) this.narration.push('From now on, only you create and delete objects.');
    this.isManual = true;
  }

  frame(): Frame {
    return { sentences: this.narration, ...drawVolumes(this.volumes, this.claims) };
  }

  private get volumes(): Volume[] {
    return this.server.list('persistentvolumes').items;
  }

  private get claims(): Claim[] {
    return this.server.list('persistentvolumeclaims').items;
  }

  private get idleMessage(): string {
    const hasPendingClaims = this.claims.some(({ status }) => status?.phase !== 'Bound');
    return hasPendingClaims
      ? 'The controller binds nothing, because no free volume is large enough for the pending claims.'
      : 'The controller has nothing to bind.';
  }

  /**
   * Starts a new controller and crashes it after its first effective write. Updates to a volume's
   * phase don't count.
   */
  private runController(): string[] {
    let hasCrashed = false;
    const client = new RelayClient(this.log.clientOf('controller'), (request, forward) => {
      const { revision } = this.server;
      const response = forward();
      hasCrashed = this.server.revision > revision && !isVolumePhaseUpdate(request);
      if (hasCrashed) throw new Error(crashMessage);
      return response;
    });
    this.controllerCount += 1;
    try {
      new this.part.VolumeBinder({ client, events: { event: () => {} } }).sync('all');
    } catch (error) {
      if (!hasCrashed) throw error;
    }
    const phrases = this.log.takeWrites().flatMap((write) => describeWrite(write) ?? []);
    return phrases.map(
      (phrase) => `Controller ${this.controllerCount} ${phrase}. Then it crashes.`,
    );
  }

  /** Lets a colleague make a change while the controller is idle. */
  private runColleague(): string {
    const [verb, object] = this.applyChoice(this.pickColleagueChoice());
    return `A colleague ${verb}s ${object}.`;
  }

  private pickColleagueChoice(): string {
    const { volumes, claims } = this;
    const hasPendingClaims = claims.some(({ status }) => status?.phase !== 'Bound');
    if (volumes.length >= maxCounts.volumes - 1 && volumes.some(isReleased)) return 'clean';
    if (hasPendingClaims && volumes.length < maxCounts.volumes) return 'volume-9';
    if (claims.length > 2) return 'delete';
    return `claim-${1 + this.random.intn(8)}`;
  }

  /** Applies a choice. Returns its narration as a verb and an object. */
  private applyChoice(id: string): [verb: string, object: string] {
    const [action, size] = id.split('-');
    if (action === 'claim') return ['create', this.addClaim(Number(size))];
    if (action === 'volume') return ['add', this.addVolume(Number(size ?? 3))];
    if (action === 'clean') return ['remove', this.removeReleasedVolumes()];
    const { name } = this.claims[0]!.metadata;
    this.server.delete('persistentvolumeclaims', 'default', name);
    return ['delete', name];
  }

  private addVolume(gigabytes: number): string {
    this.createdCounts.volumes += 1;
    const name = `disk-${this.createdCounts.volumes}`;
    this.server.place('persistentvolumes', createVolume(name, gigabytes));
    return `the ${gigabytes}Gi volume ${name}`;
  }

  private addClaim(gigabytes: number): string {
    this.createdCounts.claims += 1;
    const name = `claim-${this.createdCounts.claims}`;
    this.server.place('persistentvolumeclaims', createClaim(name, gigabytes));
    return `${name}, which wants ${gigabytes}Gi`;
  }

  private removeReleasedVolumes(): string {
    for (const { metadata } of this.volumes.filter(isReleased))
      this.server.delete('persistentvolumes', '', metadata.name);
    return 'the Released volumes';
  }
}

function isVolumePhaseUpdate({ verb, resource }: ClientRequest): boolean {
  return verb === 'updateStatus' && resource === 'persistentvolumes';
}

function isReleased({ status }: Volume): boolean {
  return status?.phase === 'Released';
}
