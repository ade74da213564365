import type { ImagePullPolicy, Random } from 'course/kit';
import {
  banner,
  type Choice,
  type Frame,
  formatList,
  line,
  type SimulationRun,
  span,
} from '#simulation';
import { ImageNode, type ImagePart } from './image-node.ts';
import { findManifest, getLayerFiles, jobs } from './registry.ts';

/** More builds wouldn't fit in the picture. */
const maxBuilds = 3;

interface Action extends Choice {
  readonly run: () => string[];
}

/** A simulated registry and two nodes. Jobs start automatically, and the user deploys the shop. */
export class ImageWorld implements SimulationRun {
  readonly #nodes: readonly [ImageNode, ImageNode];
  #build = 1;
  #policy: ImagePullPolicy = 'IfNotPresent';
  #isReachable = true;
  #now = 0;
  #nextJobs: string[] = [];
  #narration: string[];

  constructor(
    private readonly part: ImagePart,
    private readonly random: Random,
  ) {
    this.#nodes = [new ImageNode('node-1', part), new ImageNode('node-2', part)];
    this.#narration = this.#startShop(this.#nodes[0]);
  }

  step(): void {
    const removals = this.#nodes[0].collectGarbage();
    this.#narration = removals.length > 0 ? removals : this.#startJob();
  }

  choices(): Choice[] {
    return this.#actions().map(({ run: _, ...choice }) => choice);
  }

  choose(id: string): void {
    this.#narration = this.#actions()
      .find((action) => action.id === id)!
      .run();
  }

  frame(): Frame {
    const facts = [
      `  shop:1 is build-${this.#build}`,
      span(this.#isReachable ? '' : ' (down)', 'bad'),
      `    shop's pull policy: ${this.#policy}`,
    ];
    const nodes = this.#nodes.map((node) => node.draw());
    return {
      sentences: this.#narration,
      picture: [
        line(span('registry', 'strong'), ...facts),
        line(''),
        ...nodes.flatMap(({ picture }) => picture),
      ],
      panels: [banner('registry', ...facts), ...nodes.flatMap(({ panels }) => panels)],
    };
  }

  #actions(): Action[] {
    const otherPolicy = this.#policy === 'Always' ? 'IfNotPresent' : 'Always';
    const { shop } = this.#nodes[0];
    return [
      {
        id: 'push',
        label: 'push a new build as shop:1',
        ...(this.#build === maxBuilds && { why: `There are only ${maxBuilds} builds.` }),
        run: () => this.#push(),
      },
      ...this.#nodes.map((node) => ({
        id: `start-${node.name}`,
        label: `start a new shop on ${node.name}`,
        run: () => this.#startShop(node),
      })),
      {
        id: 'policy',
        label: `set the policy to ${otherPolicy}`,
        run: () => this.#setPolicy(otherPolicy),
      },
      {
        id: 'registry',
        label: this.#isReachable ? 'stop the registry' : 'start the registry',
        run: () => this.#toggleRegistry(),
      },
      {
        id: 'files',
        label: "list the shop's files",
        ...(!shop && { why: "The shop isn't running on node-1." }),
        run: () => this.#listFiles(),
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

  /**
   * Starts a random job. Every job runs once before any repeats, so that the disk fills up quickly.
   */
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

  #toggleRegistry(): string[] {
    this.#isReachable = !this.#isReachable;
    return [this.#isReachable ? 'The registry is back up.' : 'The registry stops responding.'];
  }

  #listFiles(): string[] {
    const { layers } = this.#nodes[0].shop!;
    const merged = this.part.mergeLayers(layers.map(getLayerFiles));
    return [
      ...layers.map(
        (each) =>
          `The layer ${each.digest} contains ${formatList(Object.keys(getLayerFiles(each)))}.`,
      ),
      `The container sees ${formatList(Object.keys(merged).sort())}.`,
    ];
  }
}
