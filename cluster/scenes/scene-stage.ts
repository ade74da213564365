import type { Call, Scene, SceneEtcdCall, Stage, Wording } from '#scene';
import { GoalCluster } from '../goals/playing/goal-cluster.ts';
import { sceneLabel } from './clear-scenes.ts';
import { type LoneFile, openLoneFile } from './lone-file.ts';
import type { SceneConnection } from './scene-connection.ts';
import type { SceneEvent } from './scene-event.ts';

/** How often a scene looks for something before it gives up. Even a busy computer needs far fewer. */
const mostLooks = 200;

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
  readonly cluster: GoalCluster;
  /** The ids of the requests that opened a watch. */
  readonly watches: number[] = [];
  readonly #given: StageSettings;
  readonly #files = new Map<string, LoneFile>();
  #heard: Call[] = [];

  constructor(given: StageSettings) {
    this.#given = given;
    this.namespace = given.namespace;
    this.labels = { [sceneLabel]: given.namespace };
    this.cluster = new GoalCluster(given.namespace, given.connection);
  }

  async step(text: string, ...commands: readonly string[]): Promise<void> {
    await this.#listen();
    this.#heard = [];
    this.#given.tell({ kind: 'step', text, commands });
  }

  show<Args, Result>(name: string, word: Wording<Args, Result>): Promise<Call<Args, Result>> {
    return this.until(`a call of ${name}`, async () => {
      await this.#listen();
      for (const [index, call] of this.#heard.entries()) {
        const words = call.name === name && word(call as Call<Args, Result>);
        if (!words) continue;
        this.#heard.splice(index, 1);
        this.#given.tell({ kind: 'call', exercise: call.exercise, ...words });
        return call as Call<Args, Result>;
      }
      return undefined;
    });
  }

  seen(text: string): void {
    this.#given.tell({ kind: 'seen', text });
  }

  async until<T>(what: string, find: () => Promise<T | undefined | false>): Promise<T> {
    for (let look = 0; look < mostLooks; look++) {
      const found = await find();
      if (found !== undefined && found !== false) return found;
      await this.#given.connection.pause();
      await this.#listen();
    }
    throw new Error(`it has waited too long for ${what}`);
  }

  async etcd(etcd: SceneEtcdCall): Promise<number> {
    const answer = await this.#given.connection.ask({ etcd });
    if (!('etcd' in answer && 'value' in answer.etcd))
      throw new Error(`etcd gives no answer: ${JSON.stringify(answer)}`);
    if (etcd.call === 'watch') this.watches.push(answer.id);
    return answer.etcd.revision;
  }

  visit(address: string, port: number): Promise<string> {
    const { visit } = this.#given.connection;
    return this.until(`an answer from ${address}:${port}`, () => visit(address, port));
  }

  async call(exercise: string, name: string, ...args: readonly unknown[]): Promise<void> {
    const { root } = this.#given.connection;
    const file = this.#files.get(exercise) ?? (await openLoneFile(root, exercise));
    this.#files.set(exercise, file);
    this.#heard.push({ exercise, name, args, result: await file.call(name, args), wrote: [] });
  }

  /** Ends the boxes that `call` has started. */
  close(): void {
    for (const file of this.#files.values()) file.close();
  }

  /** Each request names the calls again, so a core that was started anew goes on listening. */
  async #listen(): Promise<void> {
    const { connection, listens: calls, namespace: about } = this.#given;
    const answer = await connection.ask({ tap: { calls, about } });
    if (!('told' in answer)) throw new Error('failed' in answer ? answer.failed : 'no answer');
    for (const text of answer.told as string[]) this.#heard.push(JSON.parse(text));
  }
}
