import type { Call, CallSummarizer, CallSummary, Scene, SceneEtcdCall, Stage } from '#scene';
import { type CallPicture, type ClusterPicture, describeCluster } from '#simulation';
import { t } from '../../text/messages.ts';
import { GoalCluster } from '../goals/engine/goal-cluster.ts';
import { sceneLabel } from './clear-scenes.ts';
import type { SceneConnection } from './scene-connection.ts';
import type { SceneEvent } from './scene-event.ts';

/** How many times a scene polls before giving up. Even a busy host needs far fewer. */
const maxPolls = 200;
/**
 * A simulated cluster settles within `max` polls. Polling continues briefly after success, to catch
 * a file that does too much.
 */
const simulatedPolls = { max: 50, after: 5 };
/** The most calls reported during one wait. A file that never settles makes more. */
const maxReportedCalls = 3;
/** A controller that creates more Pods than this is out of control, and the wait ends. */
const maxPods = 30;

export interface SceneStageOptions {
  readonly namespace: string;
  readonly listens: Scene['listens'];
  readonly connection: SceneConnection;
  readonly emit: (event: SceneEvent) => void;
}

/**
 * The API that a scene's script runs against. A scene is a narrated demo of the learner's code in a
 * cluster. The script changes the cluster, and the stage polls for the calls that this causes in
 * the learner's code. It emits them as events, each with a picture of the nodes and Pods.
 */
export class SceneStage implements Stage {
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly isSimulated: boolean;
  readonly cluster: GoalCluster;
  /** The IDs of the requests that opened a watch. */
  readonly watches: number[] = [];
  readonly #options: SceneStageOptions;
  #basePicture: ClusterPicture = { parts: [], nodes: [], waiting: [] };
  #transform = (base: ClusterPicture) => base;
  #lastPictureJson = '';
  #calls: Call[] = [];

  constructor(options: SceneStageOptions) {
    this.#options = options;
    this.namespace = options.namespace;
    this.labels = { [sceneLabel]: options.namespace };
    this.isSimulated = options.connection.isSimulated;
    this.cluster = new GoalCluster(options.namespace, options.connection);
  }

  async step(text: string, ...commands: readonly string[]): Promise<void> {
    await this.#fetchCalls();
    this.#calls = [];
    await this.#refreshPicture();
    this.#options.emit({ kind: 'step', text, commands, picture: this.#picture() });
  }

  draw(transform: (base: ClusterPicture) => ClusterPicture): void {
    this.#transform = transform;
  }

  async watch<Args, Result>(
    isDone: (base: ClusterPicture) => boolean | Promise<boolean>,
    summarize?: CallSummarizer<Args, Result>,
  ): Promise<boolean> {
    const { connection, emit } = this.#options;
    const polls = connection.isSimulated ? simulatedPolls : { max: maxPolls, after: 0 };
    let remaining = polls.max;
    let reported = 0;
    let done = false;
    while (remaining-- > 0) {
      await connection.pause();
      await this.#fetchCalls();
      const pods = await this.#refreshPicture();
      for (const call of summarize ? this.#calls.splice(0) : []) {
        const summary = summarize!(call as Call<Args, Result>);
        if (summary && reported++ < maxReportedCalls) this.#emitCall(call, summary);
      }
      const before = this.#lastPictureJson;
      const picture = this.#picture();
      if (this.#lastPictureJson !== before) emit({ kind: 'picture', picture });
      if (!done && (await isDone(this.#basePicture))) [done, remaining] = [true, polls.after];
      if (pods > maxPods) break;
    }
    return done;
  }

  show<Args, Result>(
    name: string,
    summarize: CallSummarizer<Args, Result>,
  ): Promise<Call<Args, Result>> {
    return this.until(t('a call to {name}', { name }), async () => {
      await this.#fetchCalls();
      for (const [index, call] of this.#calls.entries()) {
        const summary = call.name === name && summarize(call as Call<Args, Result>);
        if (!summary) continue;
        this.#calls.splice(index, 1);
        await this.#refreshPicture();
        this.#emitCall(call, summary);
        return call as Call<Args, Result>;
      }
      return undefined;
    });
  }

  narrate(text: string, arrow?: CallPicture): void {
    this.#options.emit({ kind: 'seen', text, picture: this.#picture(arrow) });
  }

  async until<T>(what: string, find: () => Promise<T | undefined | false>): Promise<T> {
    for (let poll = 0; poll < maxPolls; poll++) {
      const found = await find();
      if (found !== undefined && found !== false) return this.#refreshPicture().then(() => found);
      await this.#options.connection.pause();
      await this.#fetchCalls();
    }
    throw new Error(t('timed out waiting for {what}', { what }));
  }

  async etcd(etcd: SceneEtcdCall): Promise<number> {
    const response = await this.#options.connection.request({ etcd });
    if (!('etcd' in response && 'value' in response.etcd))
      throw new Error(
        t("etcd didn't respond as expected: {response}", { response: JSON.stringify(response) }),
      );
    if (etcd.call === 'watch') this.watches.push(response.id);
    return response.etcd.revision;
  }

  /** Retries on a live cluster, where a real process needs a moment to start listening. */
  visit(address: string, port: number): Promise<string | undefined> {
    const { visit, isSimulated } = this.#options.connection;
    if (isSimulated) return visit(address, port);
    return this.until(t('a response from {address}:{port}', { address, port }), () =>
      visit(address, port),
    );
  }

  async call(exercise: string, name: string, ...args: readonly unknown[]): Promise<Call> {
    const { result, stoodIn } = await this.#options.connection.call(exercise, name, args);
    const call = { exercise, name, args, result, stoodIn, wrote: [] };
    this.#calls.push(call);
    return call;
  }

  #emitCall({ exercise, stoodIn }: Call, { arrow, ...summary }: CallSummary): void {
    const picture = this.#picture(arrow && { mine: true, ...arrow });
    const fallbackInfo = stoodIn?.length ? { stoodIn } : {};
    this.#options.emit({ kind: 'call', exercise, ...summary, ...fallbackInfo, picture });
  }

  #picture(call?: CallPicture): ClusterPicture {
    const picture = this.#transform(this.#basePicture);
    this.#lastPictureJson = JSON.stringify(picture);
    return call ? { ...picture, call } : picture;
  }

  /** Refreshes the picture of the cluster and returns the number of Pods. */
  async #refreshPicture(): Promise<number> {
    const pods = await this.cluster.list('pods');
    this.#basePicture = describeCluster(await this.cluster.list('nodes'), pods, {});
    return pods.length;
  }

  /**
   * Fetches newly recorded calls. Each request repeats which calls to record, so recording survives
   * a restart of the cluster's process.
   */
  async #fetchCalls(): Promise<void> {
    const { connection, listens: calls, namespace: about } = this.#options;
    const response = await connection.request({ tap: { calls, about } });
    if (!('told' in response))
      throw new Error('failed' in response ? response.failed : 'no response');
    for (const text of response.told as string[]) this.#calls.push(JSON.parse(text));
  }
}
