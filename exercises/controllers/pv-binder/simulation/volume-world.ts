import { type Random, seededRandom } from 'course/kit';
import { type Choice, createChoice, type Frame, type SimulationRun } from '#simulation';
import { type ClientRequest, RelayClient, SmallCluster, WriteLog } from '#small-cluster';
import { tellWrite } from './controller-news.ts';
import { type Claim, makeClaim, makeVolume, type Volume, type VolumePart } from './part.ts';
import { volumePicture } from './volume-picture.ts';

/** So many of each fit into the picture. */
const most = { volumes: 6, claims: 6 } as const;
const crash = 'the controller crashes';

/** Volumes, claims, and one controller after the other. */
export class VolumeWorld implements SimulationRun {
  private readonly server = new SmallCluster().server;
  private readonly log = new WriteLog(this.server, () => this.server.revision);
  private readonly random: Random;
  private controllers = 0;
  private made = { volumes: 0, claims: 0 };
  /** Once the reader interferes, nobody else does. */
  private inHand = false;
  private said: string[];

  constructor(
    private readonly part: VolumePart,
    seed: number,
  ) {
    this.random = seededRandom(seed);
    for (const size of [9, 2, 5]) this.addVolume(size);
    this.addClaim(3);
    this.said = ['There are three free volumes, and claim-1 wants 3Gi.'];
  }

  step(): void {
    const news = this.runController();
    this.said = news.length > 0 ? news : this.inHand ? [this.rest] : [this.rest, this.colleague()];
  }

  choices(): Choice[] {
    const [oldest] = this.claims;
    const full = (what: keyof typeof most, label: string) =>
      this[what].length < most[what] ? {} : { why: `There's no room for more ${label}.` };
    const released = this.volumes.some(isReleased);
    return [
      { id: 'claim-3', label: 'create a claim for 3Gi', ...full('claims', 'claims') },
      { id: 'claim-8', label: 'create a claim for 8Gi', ...full('claims', 'claims') },
      oldest
        ? { id: 'delete', label: `delete ${oldest.metadata.name}` }
        : { id: 'delete', label: 'delete a claim', why: 'There are no claims.' },
      { id: 'volume', label: 'add a 3Gi volume', ...full('volumes', 'volumes') },
      createChoice('clean', 'remove released volumes', !released && 'No volume is Released.'),
    ];
  }

  choose(id: string): void {
    this.said = [`You ${this.interfere(id).join(' ')}.`];
    if (!this.inHand) this.said.push('From now on, only you create and delete objects.');
    this.inHand = true;
  }

  frame(): Frame {
    return { sentences: this.said, picture: volumePicture(this.volumes, this.claims) };
  }

  private get volumes(): Volume[] {
    return this.server.list('persistentvolumes').items;
  }

  private get claims(): Claim[] {
    return this.server.list('persistentvolumeclaims').items;
  }

  private get rest(): string {
    const waiting = this.claims.some(({ status }) => status?.phase !== 'Bound');
    return waiting
      ? 'The controller binds nothing, because no free volume is large enough for the pending claims.'
      : 'The controller has nothing to bind.';
  }

  /** A new controller works until it has changed something. The phases of volumes do not count. */
  private runController(): string[] {
    let hasCrashed = false;
    const client = new RelayClient(this.log.clientOf('controller'), (request, carryOut) => {
      const { revision } = this.server;
      const answer = carryOut();
      hasCrashed = this.server.revision > revision && !isPhaseOfVolume(request);
      if (hasCrashed) throw new Error(crash);
      return answer;
    });
    this.controllers += 1;
    try {
      new this.part.VolumeBinder({ client, events: { event: () => {} } }).sync('all');
    } catch (error) {
      if (!hasCrashed) throw error;
    }
    const told = this.log.takeWrites().flatMap((write) => tellWrite(write) ?? []);
    return told.map((what) => `Controller ${this.controllers} ${what}. Then it crashes.`);
  }

  /** A colleague does something while the controller rests. */
  private colleague(): string {
    const [verb, what] = this.interfere(this.wishOfColleague());
    return `A colleague ${verb}s ${what}.`;
  }

  private wishOfColleague(): string {
    const { volumes, claims } = this;
    const waits = claims.some(({ status }) => status?.phase !== 'Bound');
    if (volumes.length >= most.volumes - 1 && volumes.some(isReleased)) return 'clean';
    if (waits && volumes.length < most.volumes) return 'volume-9';
    if (claims.length > 2) return 'delete';
    return `claim-${1 + this.random.intn(8)}`;
  }

  /** Does it. Gives the verb, and the rest of the sentence. */
  private interfere(id: string): [verb: string, what: string] {
    const [what, size] = id.split('-');
    if (what === 'claim') return ['create', this.addClaim(Number(size))];
    if (what === 'volume') return ['add', this.addVolume(Number(size ?? 3))];
    if (what === 'clean') return ['remove', this.clean()];
    const { name } = this.claims[0]!.metadata;
    this.server.delete('persistentvolumeclaims', 'default', name);
    return ['delete', name];
  }

  private addVolume(gigabytes: number): string {
    this.made.volumes += 1;
    const name = `disk-${this.made.volumes}`;
    this.server.place('persistentvolumes', makeVolume(name, gigabytes));
    return `the ${gigabytes}Gi volume ${name}`;
  }

  private addClaim(gigabytes: number): string {
    this.made.claims += 1;
    const name = `claim-${this.made.claims}`;
    this.server.place('persistentvolumeclaims', makeClaim(name, gigabytes));
    return `${name}, which wants ${gigabytes}Gi`;
  }

  private clean(): string {
    for (const { metadata } of this.volumes.filter(isReleased))
      this.server.delete('persistentvolumes', '', metadata.name);
    return 'the Released volumes';
  }
}

function isPhaseOfVolume({ verb, resource }: ClientRequest): boolean {
  return verb === 'updateStatus' && resource === 'persistentvolumes';
}

function isReleased({ status }: Volume): boolean {
  return status?.phase === 'Released';
}
