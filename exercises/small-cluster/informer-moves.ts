// What the informer's scene and its rig say to each other.
import type { ObjectEvent, Pod, Stored } from 'course/kit';

/** One thing that the scene does with the learner's file. */
export type InformerMove =
  /** The first list, or a new one after lost events. */
  | { readonly do: 'list'; readonly pods: Stored<Pod>[] }
  | { readonly do: 'event'; readonly event: ObjectEvent<Pod> }
  | { readonly do: 'add' | 'done'; readonly key: string }
  /** `join`: a late handler. `connect`: an empty queue, which `enqueueKeys` fills from now on. */
  | { readonly do: 'join' | 'get' | 'connect' }
  | { readonly do: 'work'; readonly fails: boolean };

/** How things are after the last move. */
export interface InformerOutcome {
  /** `web-1 v2` */
  cache: string[];
  /** What handlers have heard in the last move: `add web-1`. */
  heard: string[];
  /** The keys that workers would get now, in order. */
  queue: string[];
  /** The keys that `get` has given in the last move, or that `sync` was called with. */
  taken: string[];
}
