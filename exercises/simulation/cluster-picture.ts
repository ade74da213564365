/**
 * One moment of a cluster as plain data. Scenes, simulations and the live screen make it, and the terminal and the site draw it.
 * It says what is, and nothing of where or in which color.
 */
export interface ClusterPicture {
  /** The programs that matter now, from the top. Empty where only nodes and Pods do. */
  readonly parts: readonly PartPicture[];
  readonly nodes: readonly NodePicture[];
  /** The Pods without a node. */
  readonly waiting: readonly PodPicture[];
  /** What is on its way. */
  readonly call?: CallPicture;
  /** The nodes' notes say it all: Pods need no names, and signs no legend. */
  readonly isBrief?: boolean;
}

/** What the learner's file has decided, or is. */
interface Marked {
  readonly mine?: boolean;
}

/** A program of the cluster, or a client: `scheduler`, `etcd`, `watcher`. */
export interface PartPicture extends Marked {
  readonly name: string;
  /** What it holds: keys, cached objects, events. */
  readonly items?: readonly ItemPicture[];
  /** In few words: `wants 3 Pods, sees 7`. */
  readonly note?: string;
  /** The note tells something that must not be. */
  readonly isWrong?: boolean;
}

/** One thing in a part. `missing` should be there and is not, and `wrong` should not be there as it is. */
export interface ItemPicture extends Marked {
  readonly text: string;
  readonly state?: 'new' | 'gone' | 'missing' | 'wrong';
}

export interface NodePicture {
  readonly name: string;
  readonly isReady: boolean;
  readonly pods: readonly PodPicture[];
  /** How full it is, where that matters. More than the capacity is an overload. */
  readonly load?: { readonly used: number; readonly capacity: number; readonly unit: string };
  readonly note?: string;
  /** The note tells something that must not be. */
  readonly isWrong?: boolean;
}

export interface PodPicture extends Marked {
  readonly name: string;
  readonly state: 'waiting' | 'starting' | 'running' | 'failing' | 'leaving';
  /** How many requests it has answered, where they are counted. */
  readonly requests?: number;
  /** In few words: `3 restarts`, `2 CPUs`. */
  readonly note?: string;
}

/** A request, an event or a decision. `from` and `to` are the names of a part, a node or a Pod, or `you`. */
export interface CallPicture extends Marked {
  readonly from: string;
  readonly to: string;
  /** In few words: `create Pod web-2`. */
  readonly label: string;
}
