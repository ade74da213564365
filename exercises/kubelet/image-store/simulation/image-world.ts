import type { ImagePullPolicy, Random } from 'course/kit';
import { type Choice, type Frame, line, listNames, type SimulationRun, span } from '#simulation';
import { ImageNode, type ImagePart } from './image-node.ts';
import { filesOf, findManifest, jobs } from './registry.ts';

/** More builds would not fit into the picture. */
const lastBuild = 3;

interface Action extends Choice {
  readonly act: () => string[];
}

/** A registry and two nodes. Jobs come by themselves, and the reader looks after the shop. */
export class ImageWorld implements SimulationRun {
  readonly #nodes: readonly [ImageNode, ImageNode];
  #build = 1;
  #policy: ImagePullPolicy = 'IfNotPresent';
  #isReachable = true;
  #now = 0;
  #nextJobs: string[] = [];
  #said: string[];

  constructor(
    private readonly part: ImagePart,
    private readonly random: Random,
  ) {
    this.#nodes = [new ImageNode('node-1', part), new ImageNode('node-2', part)];
    this.#said = this.#startShop(this.#nodes[0]);
  }

  step(): void {
    const removals = this.#nodes[0].collect();
    this.#said = removals.length > 0 ? removals : this.#startJob();
  }

  choices(): Choice[] {
    return this.#actions().map(({ act: _, ...choice }) => choice);
  }

  choose(id: string): void {
    this.#said = this.#actions()
      .find((action) => action.id === id)!
      .act();
  }

  frame(): Frame {
    const registry = line(
      span('registry', 'strong'),
      `  shop:1 is build-${this.#build}`,
      span(this.#isReachable ? '' : ' (down)', 'bad'),
      `    shop's pull policy: ${this.#policy}`,
    );
    const nodes = this.#nodes.flatMap((node) => node.picture());
    return { sentences: this.#said, picture: [registry, line(''), ...nodes] };
  }

  #actions(): Action[] {
    const other = this.#policy === 'Always' ? 'IfNotPresent' : 'Always';
    const { shop } = this.#nodes[0];
    return [
      {
        id: 'push',
        label: 'push a new build as shop:1',
        ...(this.#build === lastBuild && { why: `There are only ${lastBuild} builds.` }),
        act: () => this.#push(),
      },
      ...this.#nodes.map((node) => ({
        id: `start-${node.name}`,
        label: `start a new shop on ${node.name}`,
        act: () => this.#startShop(node),
      })),
      { id: 'policy', label: `set the policy to ${other}`, act: () => this.#setPolicy(other) },
      {
        id: 'registry',
        label: this.#isReachable ? 'stop the registry' : 'start the registry',
        act: () => this.#switchRegistry(),
      },
      {
        id: 'files',
        label: "list the shop's files",
        ...(!shop && { why: "The shop isn't running on node-1." }),
        act: () => this.#listFiles(),
      },
    ];
  }

  readonly #resolve = (name: string) =>
    this.#isReachable ? findManifest(name, this.#build) : undefined;

  #startShop(node: ImageNode): string[] {
    return node.start(
      'shop',
      { image: 'shop:1', policy: this.#policy },
      this.#resolve,
      ++this.#now,
    );
  }

  /** Each job runs once before any runs again, so that the disk fills up soon. */
  #startJob(): string[] {
    if (this.#nextJobs.length === 0) this.#nextJobs = Object.keys(jobs);
    const [job] = this.#nextJobs.splice(this.random.intn(this.#nextJobs.length), 1);
    const request = { image: `${job}:1`, policy: 'IfNotPresent' } as const;
    return this.#nodes[0].start('job', request, this.#resolve, ++this.#now);
  }

  #push(): string[] {
    this.#build += 1;
    return [
      `In the registry, shop:1 now points to build-${this.#build}. The nodes aren't notified.`,
    ];
  }

  #setPolicy(policy: ImagePullPolicy): string[] {
    this.#policy = policy;
    return [`The next shop will start with the ${policy} policy.`];
  }

  #switchRegistry(): string[] {
    this.#isReachable = !this.#isReachable;
    return [this.#isReachable ? 'The registry is back up.' : 'The registry stops responding.'];
  }

  #listFiles(): string[] {
    const { layers } = this.#nodes[0].shop!;
    const seen = this.part.mergeLayers(layers.map(filesOf));
    return [
      ...layers.map(
        (each) => `The layer ${each.digest} contains ${listNames(Object.keys(filesOf(each)))}.`,
      ),
      `The container sees ${listNames(Object.keys(seen).sort())}.`,
    ];
  }
}
