import { type Controller, type Random, seededRandom } from 'course/kit';
import {
  type Choice,
  createChoice,
  type Frame,
  joinSentences,
  msg,
  type SimulationRun,
  t,
} from '#simulation';
import { type ClientRequest, RelayClient, SmallCluster, WriteLog } from '#small-cluster';
import { describeWrite } from './describe-write.ts';
import {
  type Claim,
  createClaim,
  createVolume,
  refersToClaim,
  type Volume,
  type VolumePart,
} from './part.ts';
import { drawVolumes } from './volume-picture.ts';

/** How many volumes and claims fit in the picture. */
const maxCounts = { volumes: 6, claims: 6 } as const;
const crashMessage = 'the controller crashes';

/** The narration of each change, by who makes it. */
const changeMessages = {
  claim: {
    you: msg('You create {name}, which wants {size}Gi.'),
    colleague: msg('A colleague creates {name}, which wants {size}Gi.'),
  },
  volume: {
    you: msg('You add the {size}Gi volume {name}.'),
    colleague: msg('A colleague adds the {size}Gi volume {name}.'),
  },
  clean: {
    you: msg('You remove the Released volumes.'),
    colleague: msg('A colleague removes the Released volumes.'),
  },
  delete: {
    you: msg('object::You delete {name}.'),
    colleague: msg('binder::A colleague deletes {name}.'),
  },
} as const;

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
    this.narration = [t('There are three free volumes, and claim-1 wants 3Gi.')];
  }

  step(): void {
    const messages = this.runController();
    this.narration =
      messages.length > 0
        ? messages
        : this.isManual
          ? [this.idleMessage]
          : [this.idleMessage, this.applyChoice(this.pickColleagueChoice(), 'colleague')];
  }

  choices(): Choice[] {
    const [oldest] = this.claims;
    const claimsFull =
      this.claims.length >= maxCounts.claims && t("There's no room for more claims.");
    const volumesFull =
      this.volumes.length >= maxCounts.volumes && t("There's no room for more volumes.");
    const released = this.volumes.some(isReleased);
    return [
      ...[3, 8].map((size) =>
        createChoice(`claim-${size}`, t('create a claim for {size}Gi', { size }), claimsFull),
      ),
      oldest
        ? {
            id: 'delete',
            label: t('object::delete {name}', { name: oldest.metadata.name }),
            // A claim is drawn in the row of its volume.
            target: this.volumes.find((volume) => refersToClaim(volume, oldest))?.metadata.name,
          }
        : { id: 'delete', label: t('delete a claim'), why: t('There are no claims.') },
      createChoice('volume', t('add a 3Gi volume'), volumesFull),
      createChoice('clean', t('remove released volumes'), !released && t('No volume is Released.')),
    ];
  }

  choose(id: string): void {
    this.narration = [this.applyChoice(id, 'you')];
    if (!this.isManual) this.narration.push(t('From now on, only you create and delete objects.'));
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
      ? t(
          'The controller binds nothing, because no free volume is large enough for the pending claims.',
        )
      : t('The controller has nothing to bind.');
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
      const binder: Controller = new this.part.VolumeBinder({ client, events: { event() {} } });
      binder.sync('all');
    } catch (error) {
      if (!hasCrashed) throw error;
    }
    return this.log
      .takeWrites()
      .flatMap((write) => describeWrite(write, this.controllerCount) ?? [])
      .map((sentence) => joinSentences([sentence, t('Then it crashes.')]));
  }

  /** Picks a change for a colleague to make while the controller is idle. */
  private pickColleagueChoice(): string {
    const { volumes, claims } = this;
    const hasPendingClaims = claims.some(({ status }) => status?.phase !== 'Bound');
    if (volumes.length >= maxCounts.volumes - 1 && volumes.some(isReleased)) return 'clean';
    if (hasPendingClaims && volumes.length < maxCounts.volumes) return 'volume-9';
    if (claims.length > 2) return 'delete';
    return `claim-${1 + this.random.intn(8)}`;
  }

  /** Applies a choice and returns its narration. */
  private applyChoice(id: string, actor: 'you' | 'colleague'): string {
    const [action, size = '3'] = id.split('-') as [keyof typeof changeMessages, string?];
    const message = changeMessages[action][actor];
    if (action === 'claim') return t(message, { name: this.addClaim(Number(size)), size });
    if (action === 'volume') return t(message, { name: this.addVolume(Number(size)), size });
    if (action === 'delete') return t(message, { name: this.deleteOldestClaim() });
    this.removeReleasedVolumes();
    return t(message);
  }

  private deleteOldestClaim(): string {
    const { name } = this.claims[0]!.metadata;
    this.server.delete('persistentvolumeclaims', 'default', name);
    return name;
  }

  private addVolume(gigabytes: number): string {
    this.createdCounts.volumes += 1;
    const name = `disk-${this.createdCounts.volumes}`;
    this.server.place('persistentvolumes', createVolume(name, gigabytes));
    return name;
  }

  private addClaim(gigabytes: number): string {
    this.createdCounts.claims += 1;
    const name = `claim-${this.createdCounts.claims}`;
    this.server.place('persistentvolumeclaims', createClaim(name, gigabytes));
    return name;
  }

  private removeReleasedVolumes(): void {
    for (const { metadata } of this.volumes.filter(isReleased))
      this.server.delete('persistentvolumes', '', metadata.name);
  }
}

function isVolumePhaseUpdate({ verb, resource }: ClientRequest): boolean {
  return verb === 'updateStatus' && resource === 'persistentvolumes';
}

function isReleased({ status }: Volume): boolean {
  return status?.phase === 'Released';
}
