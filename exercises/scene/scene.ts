import type { ResourceName, ResourceTypes, Stored } from 'course/kit';
import type { CallPicture, ClusterPicture } from '#simulation';

/** A short play that shows a learner's file at work: on a simulated cluster until it passes, and then in the living one. */
export interface Scene {
  /**
   * The calls that it can show, by exercise: `computePodActions`, `MvccStore.range`, or `MvccStore.write.put` for a method of what
   * a call gives. Only calls are heard whose values contain the name of the scene's namespace.
   */
  readonly listens: Readonly<Record<string, readonly string[]>>;
  /** On a simulated cluster, the controllers' caches hear of these resources so many milliseconds late. */
  readonly lags?: Readonly<Partial<Record<ResourceName, number>>>;
  /**
   * For a file without which no cluster starts: acts that need no cluster. Until the file passes, they are the whole scene.
   * Gives what went wrong.
   */
  readonly alone?: (stage: LoneStage) => Promise<Mismatch | undefined>;
  /** For such a file whose scene needs Pods: a simulated cluster runs on the reference, and the scene calls the file's rig. */
  readonly besideCluster?: true;
  /** Gives the last sentence for a file that has passed, or what went wrong. */
  play(stage: Stage): Promise<string | Mismatch>;
}

/**
 * It is told as "The scene wanted 3 Pods, but your controller has created 6." Name the step at fault in either part, as `step 4`.
 * If the learner hasn't written that step yet, the reference takes over and the scene doesn't fail.
 */
export interface Mismatch {
  readonly wanted: string;
  readonly came: string;
}

/** A call of a learner's file that has really happened. Its values have been JSON. */
export interface Call<Args = readonly unknown[], Result = unknown> {
  readonly exercise: string;
  readonly name: string;
  readonly args: Args;
  readonly result: Result;
  /** The functions that are not written yet, for which the reference has answered meanwhile. */
  readonly stoodIn?: readonly string[];
  /** What the apiserver wrote meanwhile. A key is `namespace/name`. */
  readonly wrote: readonly {
    readonly verb: string;
    readonly resource: string;
    readonly key: string;
  }[];
}

/** A call in few words. */
export interface CallWords {
  readonly asked: string;
  readonly answered: string;
  readonly meaning: string;
  /** What moves through the picture because of it. */
  readonly travels?: CallPicture;
}

/** Words a call; undefined if it is not the one that the scene waits for. */
export type Wording<Args, Result> = (call: Call<Args, Result>) => CallWords | undefined;

/** What a scene asks of etcd. */
export type SceneEtcdCall =
  | { readonly call: 'put'; readonly key: string; readonly value: string }
  | { readonly call: 'deleteRange' | 'watch'; readonly key: string }
  | { readonly call: 'range'; readonly key: string; readonly options?: { revision: number } };

/** The cluster as its admin sees it from the scene's namespace. */
export interface SceneCluster {
  list<R extends ResourceName>(resource: R): Promise<Stored<ResourceTypes[R]>[]>;
  create<R extends ResourceName>(resource: R, object: ResourceTypes[R]): Promise<void>;
  /** Merges this into an object. */
  patch(resource: ResourceName, name: string, change: object): Promise<void>;
  delete(resource: ResourceName, name: string): Promise<void>;
  request<T>(api: {
    method: 'GET' | 'POST' | 'DELETE';
    url: string;
    body?: object;
  }): Promise<T | undefined>;
}

/** Where a scene plays. Each thing that it tells comes with a picture of the cluster. */
export interface Stage {
  /** It is removed afterwards, and so are the keys of etcd that begin with `/<namespace>/`. */
  readonly namespace: string;
  /** Nodes, PriorityClasses and RuntimeClasses with these labels are removed afterwards, too. */
  readonly labels: Readonly<Record<string, string>>;
  /** Are the machines made up? Then no text may call a Pod or a process real. */
  readonly isSimulated: boolean;
  readonly cluster: SceneCluster;
  /** Tells what the scene does next, and the same as commands. Earlier calls cannot be shown any more. */
  step(text: string, ...commands: readonly string[]): Promise<void>;
  /** From now on, each picture passes `change`. It gets the nodes, with the Pods of the namespace. */
  draw(change: (plain: ClusterPicture) => ClusterPicture): void;
  /**
   * Lets time pass, and shows what happens: each new picture, and the first calls that get words. It ends a moment after `isDone`,
   * or gives false when the time is up. Use it for all that depends on the learner's file.
   */
  watch<Args, Result>(
    isDone: (plain: ClusterPicture) => boolean | Promise<boolean>,
    word?: Wording<Args, Result>,
  ): Promise<boolean>;
  /** Waits for the first call of this name that gets words, and tells it. Rejects if none comes. */
  show<Args, Result>(name: string, word: Wording<Args, Result>): Promise<Call<Args, Result>>;
  /** Tells what the cluster shows. */
  seen(text: string, travels?: CallPicture): void;
  /** Waits until `find` gives something, or rejects. `what` ends the sentence "The scene waited for …". */
  until<T>(what: string, find: () => Promise<T | undefined | false>): Promise<T>;
  /** Gives the revision of etcd after the call. A watch lasts until the scene ends. */
  etcd(call: SceneEtcdCall): Promise<number>;
  /** Sends a request to a Service. Gives the name of the Pod that answers, if one does. Simulated dice are even in 24 throws. */
  visit(address: string, port: number): Promise<string | undefined>;
  /** Calls a file outside of the cluster: a function, or a member of its rig, such as `store.put`. `show` finds the call afterwards. */
  call(exercise: string, name: string, ...args: readonly unknown[]): Promise<Call>;
}

/** A stage without a cluster. */
export type LoneStage = Pick<Stage, 'step' | 'draw' | 'show' | 'seen' | 'call'>;
