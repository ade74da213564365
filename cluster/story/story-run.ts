import { ApiError } from 'course/kit';
import { type ClusterParts, EtcdUnavailableError, type PartName } from '#cluster';
import {
  type CallPicture,
  type Choice,
  type ClusterPicture,
  type Frame,
  type SimulationRun,
  showCluster,
} from '#simulation';
import type { Write } from '#small-cluster';
import { deploy } from './chapters/deploy.ts';
import { outcome } from './chapters/outcome.ts';
import type { Scene } from './chapters/scene.ts';
import { scenes } from './chapters/scenes.ts';
import { afterWait } from './narration/elapsed.ts';
import { firstNews } from './narration/first-news.ts';
import { StoryCluster } from './story-cluster.ts';
import { requestOf, StoryPicture } from './story-picture.ts';

/** What one step shows. */
interface Moment {
  readonly sentences: readonly string[];
  readonly cluster: ClusterPicture;
  readonly part?: PartName;
  readonly scene: string;
}

/** Plays the scenes one after the other. A step is the next thing worth telling. */
export class StoryRun implements SimulationRun {
  readonly #cluster: StoryCluster;
  readonly #picture = new StoryPicture();
  readonly #ahead: Moment[] = [];
  /** Programs of which it was told how they learn of their work. */
  readonly #introduced = new Set<string>();
  readonly #left = [...scenes];
  #scene: Scene | undefined;
  #sceneBegunAt = 0;
  /** When something was told last. */
  #toldAt = 0;
  #now: Moment;
  #over: string | undefined;
  #broken = false;

  constructor(parts: ClusterParts, seed: number) {
    this.#cluster = new StoryCluster(parts, seed);
    while (this.#over === undefined && (this.#scene ?? this.#left[0])?.isPrelude) this.#goOn();
    if (this.#over === undefined) {
      this.#ahead.length = 0;
      this.#ahead.push(
        this.#moment(['The cluster has two nodes, node-1 and node-2, and no Pods yet.']),
      );
    }
    this.#now = this.#ahead.shift()!;
  }

  step(): void {
    while (this.#ahead.length === 0 && this.#over === undefined) this.#goOn();
    this.#now = this.#ahead.shift() ?? this.#now;
  }

  /** The story is told, not played with. */
  choices(): Choice[] {
    return [];
  }

  choose(): void {}

  frame(): Frame {
    const { sentences, part, scene: chapter, cluster } = this.#now;
    const frame = { sentences, chapter, ...showCluster(cluster), ...(part && { part }) };
    if (this.#over === undefined || this.#ahead.length > 0) return frame;
    return { ...frame, over: this.#over, ...(this.#broken && { broken: true }) };
  }

  /** The next scene begins, or the cluster lives on for one round. */
  #goOn(): void {
    try {
      if (this.#scene) this.#live(this.#scene);
      else this.#beginScene();
    } catch (error) {
      if (error instanceof EtcdUnavailableError) this.#breakOff(error.message);
      else if (error instanceof ApiError) this.#breakOff(refusalText(error));
      else throw error;
    }
  }

  #live(scene: Scene): void {
    const { clock } = this.#cluster;
    const writes = this.#cluster.round();
    this.#tell(writes);
    const wrong = scene.wrong?.(this.#cluster);
    const missing = whatIsMissing(scene, this.#cluster);
    const seconds = (clock.now() - this.#sceneBegunAt) / 1000;
    if (wrong !== undefined) this.#breakOff(wrong);
    else if (missing === undefined) this.#endScene(scene);
    else if (seconds >= scene.patience) this.#breakOff(`after ${seconds} seconds, ${missing}`);
    // While the parts work, a round is a second, or a pause would be told where none is.
    else clock.advance((writes.length > 0 ? 1 : (scene.pace ?? 1)) * 1000);
  }

  #beginScene(): void {
    this.#scene = this.#left.shift();
    if (!this.#scene) {
      this.#over = "That's the end of the story.";
      this.#ahead.push(this.#moment(outcome(this.#cluster)));
      return;
    }
    this.#sceneBegunAt = this.#cluster.clock.now();
    const said = this.#scene.begin(this.#cluster);
    const writes = this.#cluster.takeWrites();
    this.#picture.expect(writes);
    this.#picture.catchUp();
    const last = writes.at(-1);
    const call = last && requestOf(last.by, `${last.verb} ${last.resource}`, 1);
    this.#ahead.push(this.#moment(said, call));
  }

  #endScene(scene: Scene): void {
    const said = scene.end?.(this.#cluster) ?? [];
    if (said.length > 0) this.#ahead.push(this.#moment(said));
    this.#scene = undefined;
  }

  #breakOff(why: string): void {
    this.#over = `The story stops here: ${why}.`;
    this.#broken = true;
    this.#ahead.push(this.#moment([this.#over]));
  }

  #tell(writes: readonly Write[]): void {
    this.#picture.expect(writes);
    for (const { by, part, label, revision, revisions, sentence } of this.#cluster.tell(writes)) {
      const call = requestOf(by, label, revisions.length);
      this.#introduce(call.from, part);
      this.#picture.catchUp(revision);
      const said = afterWait(this.#cluster.clock.now() - this.#toldAt, sentence);
      this.#ahead.push({ ...this.#moment([said], call), part });
    }
    this.#picture.catchUp();
  }

  /** In the first scene that is told, where nobody knows yet that programs watch. */
  #introduce(program: string, part: PartName): void {
    if (this.#scene !== deploy || this.#introduced.has(program)) return;
    this.#introduced.add(program);
    const { sentence, call } = firstNews(program);
    this.#ahead.push({ ...this.#moment([sentence], call), part });
  }

  #moment(sentences: readonly string[], call?: CallPicture): Moment {
    this.#toldAt = this.#cluster.clock.now();
    const between = this.#left.length > 0 ? 'The beginning' : 'The end';
    const scene = this.#scene?.title ?? between;
    return { sentences, cluster: this.#picture.describe(call), scene };
  }
}

/** An apiserver that refuses the question is an answer, too. */
function whatIsMissing(scene: Scene, cluster: StoryCluster): string | undefined {
  try {
    return scene.missing(cluster);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return refusalText(error);
  }
}

function refusalText({ message }: ApiError): string {
  return `the apiserver responded with "${message}"`;
}
