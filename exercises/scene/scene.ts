import type { ResourceName, ResourceTypes, Stored } from 'course/kit';

/** A short play in the living cluster that shows a learner's file at work. */
export interface Scene {
  /**
   * The calls that it can show, by exercise: `computePodActions`, `MvccStore.range`, or `MvccStore.write.put` for a method of what
   * a call gives. Only calls are heard whose values contain the name of the scene's namespace.
   */
  readonly listens: Readonly<Record<string, readonly string[]>>;
  /** Gives the last sentence. */
  play(stage: Stage): Promise<string>;
}

/** A call of a learner's file that has really happened. Its values have been JSON. */
export interface Call<Args = readonly unknown[], Result = unknown> {
  readonly exercise: string;
  readonly name: string;
  readonly args: Args;
  readonly result: Result;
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
  request<T>(api: { method: 'GET' | 'POST'; url: string; body?: object }): Promise<T | undefined>;
}

/** Where a scene plays. All that waits rejects if it does not come. */
export interface Stage {
  /** It is removed afterwards, and so are the keys of etcd that begin with `/<namespace>/`. */
  readonly namespace: string;
  /** Nodes with these labels are removed afterwards, too. */
  readonly labels: Readonly<Record<string, string>>;
  readonly cluster: SceneCluster;
  /** Tells what the scene does next, and the same as commands. Earlier calls cannot be shown any more. */
  step(text: string, ...commands: readonly string[]): Promise<void>;
  /** Waits for the first call of this name that gets words, and tells it. */
  show<Args, Result>(name: string, word: Wording<Args, Result>): Promise<Call<Args, Result>>;
  /** Tells what the cluster shows. */
  seen(text: string): void;
  /** Waits until `find` gives something. `what` ends the sentence "The scene waited for …". */
  until<T>(what: string, find: () => Promise<T | undefined | false>): Promise<T>;
  /** Gives the revision of etcd after the call. A watch lasts until the scene ends. */
  etcd(call: SceneEtcdCall): Promise<number>;
  /** Sends a request to a Service. Gives the name of the Pod that answers. */
  visit(address: string, port: number): Promise<string>;
  /** Calls a function of a file that is no part of the cluster. `show` finds the call afterwards. */
  call(exercise: string, name: string, ...args: readonly unknown[]): Promise<void>;
}
