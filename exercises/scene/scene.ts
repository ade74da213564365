import type { ResourceName, ResourceTypes, Stored } from 'course/kit';
import type { CallPicture, ClusterPicture } from '#simulation';

/**
 * A short scripted demo of a learner's file in action. It runs on a simulated cluster until the
 * file passes its tests, and on the live cluster after that.
 * `play` drives the cluster through a Stage, which records the calls to the learner's file so that
 * the scene can show and check them. It proceeds in segments, called acts, and ends at the first
 * Mismatch.
 */
export interface Scene {
  /**
   * The calls that the scene can show, by exercise id: `computePodActions`, `MvccStore.range`, or
   * `MvccStore.write.put` for a method of a returned object. It only receives calls whose values
   * contain the name of the scene's namespace.
   */
  readonly listens: Readonly<Record<string, readonly string[]>>;
  /**
   * How long the controllers' caches lag behind for each resource, in milliseconds. Applies only to
   * a simulated cluster.
   */
  readonly lags?: Readonly<Partial<Record<ResourceName, number>>>;
  /**
   * The acts that need no cluster, for a file that a cluster can't start without. Until the file
   * passes, they are the whole scene. Returns the mismatch, if any.
   */
  readonly standalone?: (stage: StandaloneStage) => Promise<Mismatch | undefined>;
  /**
   * Set if a cluster can't start without the file, but the scene needs Pods. A simulated cluster
   * then runs the reference solution, while the scene calls the learner's file separately, with
   * `stage.call`.
   */
  readonly besideCluster?: true;
  /**
   * Replaces the name of the learner's row while the reference solution plays, such as
   * `msg('scene::the store')` for "your store".
   */
  readonly referenceName?: string;
  /** The exercises in `listens` that run the reference solution. Only the finale has any. */
  readonly references?: readonly string[];
  /**
   * The script to play instead while a step is the next to write, by that step's number. It shows
   * what goes wrong without the step, where the reference solution would otherwise fill it in.
   */
  readonly before?: Readonly<Record<number, Partial<Pick<Scene, 'play' | 'standalone'>>>>;
  /** Plays the scene. Returns the closing sentence for a passing file, or the mismatch. */
  play(stage: Stage): Promise<string | Mismatch>;
}

/** Shown as "The scene expected 3 Pods, but your controller has created 6." */
export interface Mismatch {
  readonly expected: string;
  readonly actual: string;
  /** Whole sentences that follow, such as "See step 4." Omitted if the tests blame another step. */
  readonly advice?: string;
  /**
   * The exercise steps that may be responsible. If the learner hasn't written any of them yet, the
   * reference solution takes over and the scene doesn't fail.
   */
  readonly steps?: readonly number[];
}

/** A recorded call to a learner's file. Its values have been through JSON serialization. */
export interface Call<Args = readonly unknown[], Result = unknown> {
  readonly exercise: string;
  readonly name: string;
  readonly args: Args;
  readonly result: Result;
  /** The unimplemented functions that the reference solution handled during the call. */
  readonly stoodIn?: readonly string[];
  /** The apiserver's writes during the call. Each key is `namespace/name`. */
  readonly wrote: readonly {
    readonly verb: string;
    readonly resource: string;
    readonly key: string;
  }[];
}

/**
 * A short description of a call. `asked` is the call, `answered` is its result, and `meaning`
 * explains it.
 */
export interface CallSummary {
  readonly asked: string;
  readonly answered: string;
  readonly meaning: string;
  /** The arrow to animate in the picture for this call. */
  readonly arrow?: CallPicture;
}

/** Summarizes a call, or returns undefined if it isn't the one that the scene is waiting for. */
export type CallSummarizer<Args, Result> = (call: Call<Args, Result>) => CallSummary | undefined;

/** A request that a scene sends to etcd. */
export type SceneEtcdCall =
  | { readonly call: 'put'; readonly key: string; readonly value: string }
  | { readonly call: 'deleteRange' | 'watch'; readonly key: string }
  | { readonly call: 'range'; readonly key: string; readonly options?: { revision: number } };

/** An admin client for the cluster, scoped to the scene's namespace. */
export interface SceneCluster {
  list<R extends ResourceName>(resource: R): Promise<Stored<ResourceTypes[R]>[]>;
  create<R extends ResourceName>(resource: R, object: ResourceTypes[R]): Promise<void>;
  /** Applies a merge patch to an object. */
  patch(resource: ResourceName, name: string, change: object): Promise<void>;
  delete(resource: ResourceName, name: string): Promise<void>;
  request<T>(api: {
    method: 'GET' | 'POST' | 'DELETE';
    url: string;
    body?: object;
  }): Promise<T | undefined>;
}

/**
 * The environment that a scene plays in. Every event that it emits comes with a picture of the
 * cluster.
 */
export interface Stage {
  /** Deleted after the scene, along with the etcd keys that start with `/<namespace>/`. */
  readonly namespace: string;
  /**
   * Nodes, PriorityClasses and RuntimeClasses with these labels are also deleted after the scene.
   */
  readonly labels: Readonly<Record<string, string>>;
  /**
   * Whether the machines are simulated. If so, the narration must not call a Pod or a process real.
   */
  readonly isSimulated: boolean;
  readonly cluster: SceneCluster;
  /**
   * Announces the scene's next step and the equivalent commands. Earlier calls can no longer be
   * shown.
   */
  step(text: string, ...commands: readonly string[]): Promise<void>;
  /**
   * Applies `change` to every picture from now on. Its input has the nodes and the namespace's
   * Pods.
   */
  draw(change: (picture: ClusterPicture) => ClusterPicture): void;
  /**
   * Lets time pass, showing each new picture and the first calls that `summarize` accepts. Resolves
   * shortly after `isDone` becomes true, or with false on timeout. Use it for anything that depends
   * on the learner's file.
   */
  watch<Args, Result>(
    isDone: (picture: ClusterPicture) => boolean | Promise<boolean>,
    summarize?: CallSummarizer<Args, Result>,
  ): Promise<boolean>;
  /**
   * Waits for the first call with this name that `summarize` accepts, and shows it. Rejects if
   * there is none.
   */
  show<Args, Result>(
    name: string,
    summarize: CallSummarizer<Args, Result>,
  ): Promise<Call<Args, Result>>;
  /** Narrates something that can be observed in the cluster. */
  narrate(text: string, arrow?: CallPicture): void;
  /**
   * Waits until `find` returns a value, and rejects on timeout. `what` completes the sentence "The
   * scene waited for …".
   */
  until<T>(what: string, find: () => Promise<T | undefined | false>): Promise<T>;
  /**
   * Sends a request to etcd and returns the revision after it. A watch lasts until the scene ends.
   */
  etcd(call: SceneEtcdCall): Promise<number>;
  /**
   * Sends a request to a Service and returns the name of the Pod that responds, if any. In a
   * simulated cluster, the random choices even out over 24 requests.
   */
  visit(address: string, port: number): Promise<string | undefined>;
  /**
   * Calls a learner's file outside the cluster: either a function, or a method of its rig (a test
   * instance), such as `store.put`. Use `show` to display the call afterward.
   */
  call(exercise: string, name: string, ...args: readonly unknown[]): Promise<Call>;
}

/** A stage without a cluster. */
export type StandaloneStage = Pick<Stage, 'step' | 'draw' | 'show' | 'narrate' | 'call'>;
