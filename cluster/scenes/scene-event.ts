import type { Mismatch } from '#scene';
import type { ClusterPicture } from '#simulation';

/** What a scene tells while it plays, in the order in which it happened. An event without a picture leaves the last one as it is. */
export type SceneEvent = { picture?: ClusterPicture } & (
  | /** "Your cluster starts." */ { kind: 'preparing'; text: string; cast?: SceneCast }
  /** What the scene does, and the same with kubectl or etcdctl. */
  | { kind: 'step'; text: string; commands: readonly string[] }
  | SceneCall
  /** What the cluster shows because of it. */
  | { kind: 'seen'; text: string }
  /** Only the picture has changed. */
  | { kind: 'picture' }
  | SceneEnd
);

/** Whose code decides on a simulated cluster, from now on. */
export interface SceneCast {
  /** The functions for which the reference stands in, or all. */
  standIns: readonly string[] | 'all';
}

/** A file at work, in few words. */
export interface SceneCall {
  kind: 'call';
  exercise: string;
  asked: string;
  answered: string;
  meaning: string;
  /** Where the reference has answered, in words: `step 4`. */
  stoodIn?: readonly string[] | 'all';
}

/** Always the last event. It is ok only with a file that passes. */
export interface SceneEnd {
  kind: 'end';
  ok: boolean;
  text: string;
  /** Only with a file that does not pass. `stopped`: the file has thrown, does not end, or cannot be read. */
  outcome?: 'right' | 'wrong' | 'stopped';
}

/** What was wanted and what came, in one sentence. */
export function tellMismatch({ expected, actual }: Mismatch): string {
  return `The scene expected ${expected}, but ${actual}.`;
}
