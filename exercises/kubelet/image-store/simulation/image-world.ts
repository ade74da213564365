import type { ImagePullPolicy, Random } from 'course/kit';
import {
  banner,
  type Choice,
  type Frame,
  joinWithAnd,
  type SimulationRun,
  showPanels,
  span,
  t,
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
    const registry = banner(
      t('images::registry'),
      t('shop:1 is build-{build}', { build: this.#build }),
      span(this.#isReachable ? '' : t('registry::(down)'), 'bad'),
      t("shop's pull policy: {policy}", { policy: this.#policy }),
    );
    const nodes = this.#nodes.flatMap((node) => node.buildPanels());
    return { sentences: this.#narration, ...showPanels([registry], nodes) };
  }

  #actions(): Action[] {
    const otherPolicy = this.#policy === 'Always' ? 'IfNotPresent' : 'Always';
    const { shop } = this.#nodes[0];
    return [
      {
        id: 'push',
        label: t('push a new build as shop:1'),
        target: t('images::registry'),
        ...(this.#build === maxBuilds && {
          why: t('There are only {count} builds.', { count: maxBuilds }),
        }),
        run: () => this.#push(),
      },
      ...this.#nodes.map((node) => ({
        id: `start-${node.name}`,
        label: t('start a new shop on {node}', { node: node.name }),
        target: node.name,
        run: () => this.#startShop(node),
      })),
      {
        id: 'policy',
        label: t('set the policy to {policy}', { policy: otherPolicy }),
        run: () => this.#setPolicy(otherPolicy),
      },
      {
        id: 'registry',
        label: this.#isReachable ? t('stop the registry') : t('start the registry'),
        target: t('images::registry'),
        run: () => this.#toggleRegistry(),
      },
      {
        id: 'files',
        label: t("list the shop's files"),
        target: this.#nodes[0].name,
        ...(!shop && { why: t("The shop isn't running on node-1.") }),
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
      t("In the registry, shop:1 now points to build-{build}. The nodes aren't notified.", {
        build: this.#build,
      }),
    ];
  }

  #setPolicy(policy: ImagePullPolicy): string[] {
    this.#policy = policy;
    return [t('The next shop will start with the {policy} policy.', { policy })];
  }

  #toggleRegistry(): string[] {
    this.#isReachable = !this.#isReachable;
    return [
      this.#isReachable ? t('The registry is back up.') : t('The registry stops responding.'),
    ];
  }

  #listFiles(): string[] {
    const { layers } = this.#nodes[0].shop!;
    const merged = this.part.mergeLayers(layers.map(getLayerFiles));
    return [
      ...layers.map((each) =>
        t('The layer {layer} contains {files}.', {
          layer: each.digest,
          files: joinWithAnd(Object.keys(getLayerFiles(each))),
        }),
      ),
      t('The container sees {files}.', { files: joinWithAnd(Object.keys(merged).sort()) }),
    ];
  }
}
