// The messages between the informer exercise's scene and its rig, the test instance that wraps the
// learner's code.
import type { ObjectEvent, Pod, Stored } from 'course/kit';

/** An operation that the scene performs on the learner's informer or queue. */
export type InformerMove =
  /** The initial list, or a relist after lost events. */
  | { readonly do: 'list'; readonly pods: Stored<Pod>[] }
  | { readonly do: 'event'; readonly event: ObjectEvent<Pod> }
  | { readonly do: 'add' | 'done'; readonly key: string }
  /**
   * `join` adds a late handler. `connect` starts with an empty queue, which `enqueueKeys` fills
   * from then on. `poll` finds no events.
   */
  | { readonly do: 'join' | 'poll' | 'get' | 'connect' }
  | { readonly do: 'work'; readonly fails: boolean };

/** The state after the last move. */
export interface InformerOutcome {
  /** The cached objects, such as `web-1 v2`. */
  cache: string[];
  /** The events that handlers received during the last move, such as `add web-1`. */
  heard: string[];
  /** The keys that workers would get now, in order. */
  queue: string[];
  /** The keys that `get` returned, or that `sync` was called with, during the last move. */
  taken: string[];
}
