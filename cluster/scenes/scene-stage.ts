import type { Call, CallSummarizer, CallSummary, Scene, SceneEtcdCall, Stage } from '#scene';
import { type CallPicture, type ClusterPicture, describeCluster } from '#simulation';
import { GoalCluster } from '../goals/engine/goal-cluster.ts';
import { sceneLabel } from './clear-scenes.ts';
import type { SceneConnection } from './scene-connection.ts';
import type { SceneEvent } from './scene-event.ts';

/** How often a scene looks for something before it gives up. Even a busy computer needs far fewer. */
const mostLooks = 200;
/** On a simulated cluster, all that will happen has happened after so many looks. Some more follow the end: too much can come, too. */
const simulatedLooks = { most: 50, after: 5 };
/** So many calls are told in one wait. A file that never rests makes more. */
const mostCalls = 3;
/** A controller that has made more Pods than this runs away, and the wait ends. */
const mostPods = 30;

/** What a stage is made of. */
export interface StageSettings {
  readonly namespace: string;
  readonly listens: Scene['listens'];
  readonly connection: SceneConnection;
  readonly tell: (event: SceneEvent) => void;
}

/** Gives a scene the cluster, and the calls that the tap has heard. */
export class SceneStage implements Stage {
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly isSimulated: boolean;
  readonly cluster: GoalCluster;
  /** The ids of the requests that opened a watch. */
  readonly watches: number[] = [];
  readonly #given: StageSettings;
  #plain: ClusterPicture = { parts: [], nodes: [], waiting: [] };
  #change = (plain: ClusterPicture) => plain;
  #lastTold = '';
  #heard: Call[] = [];

  constructor(given: StageSettings) {
    this.#given = given;
    this.namespace = given.namespace;
    this.labels = { [sceneLabel]: given.namespace };
    this.isSimulated = given.connection.isSimulated;
    this.cluster = new GoalCluster(given.namespace, given.connection);
  }

  async step(text: string, ...commands: readonly string[]): Promise<void> {
    await this.#listen();
    this.#heard = [];
    await this.#look();
    this.#given.tell({ kind: 'step', text, commands, picture: this.#picture() });
  }

  draw(change: (plain: ClusterPicture) => ClusterPicture): void {
    this.#change = change;
  }

  async watch<Args, Result>(
    isDone: (plain: ClusterPicture) => boolean | Promise<boolean>,
    word?: CallSummarizer<Args, Result>,
  ): Promise<boolean> {
    const { connection, tell } = this.#given;
    const looks = connection.isSimulated ? simulatedLooks : { most: mostLooks, after: 0 };
    let [left, told, done] = [looks.most, 0, false];
    while (left-- > 0) {
      await connection.pause();
      await this.#listen();
      const pods = await this.#look();
      for (const call of word ? this.#heard.splice(0) : []) {
        const words = word!(call as Call<Args, Result>);
        if (words && told++ < mostCalls) this.#tellCall(call, words);
      }
      const before = this.#lastTold;
      const picture = this.#picture();
      if (this.#lastTold !== before) tell({ kind: 'picture', picture });
      if (!done && (await isDone(this.#plain))) [done, left] = [true, looks.after];
      if (pods > mostPods) break;
    }
    return done;
  }

  show<Args, Result>(
    name: string,
    word: CallSummarizer<Args, Result>,
  ): Promise<Call<Args, Result>> {
    return this.until(`a call to ${name}`, async () => {
      await this.#listen();
      for (const [index, call] of this.#heard.entries()) {
        const words = call.name === name && word(call as Call<Args, Result>);
        if (!words) continue;
        this.#heard.splice(index, 1);
        await this.#look();
        this.#tellCall(call, words);
        return call as Call<Args, Result>;
      }
      return undefined;
    });
  }

  narrate(text: string, travels?: CallPicture): void {
    this.#given.tell({ kind: 'seen', text, picture: this.#picture(travels) });
  }

  async until<T>(what: string, find: () => Promise<T | undefined | false>): Promise<T> {
    for (let look = 0; look < mostLooks; look++) {
      const found = await find();
      if (found !== undefined && found !== false) return this.#look().then(() => found);
      await this.#given.connection.pause();
      await this.#listen();
    }
    throw new Error(`timed out waiting for ${what}`);
  }

  async etcd(etcd: SceneEtcdCall): Promise<number> {
    const answer = await this.#given.connection.ask({ etcd });
    if (!('etcd' in answer && 'value' in answer.etcd))
      throw new Error(`etcd didn't respond as expected: ${JSON.stringify(answer)}`);
    if (etcd.call === 'watch') this.watches.push(answer.id);
    return answer.etcd.revision;
  }

  /** A real process needs a moment until it listens. */
  visit(address: string, port: number): Promise<string | undefined> {
    const { visit, isSimulated } = this.#given.connection;
    if (isSimulated) return visit(address, port);
    return this.until(`a response from ${address}:${port}`, () => visit(address, port));
  }

  async call(exercise: string, name: string, ...args: readonly unknown[]): Promise<Call> {
    const { result, stoodIn } = await this.#given.connection.call(exercise, name, args);
    const call = { exercise, name, args, result, stoodIn, wrote: [] };
    this.#heard.push(call);
    return call;
  }

  #tellCall({ exercise, stoodIn }: Call, { arrow, ...words }: CallSummary): void {
    const picture = this.#picture(arrow && { mine: true, ...arrow });
    const helped = stoodIn?.length ? { stoodIn } : {};
    this.#given.tell({ kind: 'call', exercise, ...words, ...helped, picture });
  }

  #picture(call?: CallPicture): ClusterPicture {
    const picture = this.#change(this.#plain);
    this.#lastTold = JSON.stringify(picture);
    return call ? { ...picture, call } : picture;
  }

  /** Gives the number of Pods. */
  async #look(): Promise<number> {
    const pods = await this.cluster.list('pods');
    this.#plain = describeCluster(await this.cluster.list('nodes'), pods, {});
    return pods.length;
  }

  /** Each request names the calls again, so a core that was started anew goes on listening. */
  async #listen(): Promise<void> {
    const { connection, listens: calls, namespace: about } = this.#given;
    const answer = await connection.ask({ tap: { calls, about } });
    if (!('told' in answer)) throw new Error('failed' in answer ? answer.failed : 'no response');
    for (const text of answer.told as string[]) this.#heard.push(JSON.parse(text));
  }
}
