import type { SavedLines } from '../etcd/saved/saved-state.ts';
import type { Loaders } from '../loaders.ts';
import type { ClusterParts } from '../parts.ts';
import type { Mistake } from './component-switches.ts';
import type { CoreInput } from './exchange.ts';
import { LiveCluster, type LiveClusterOptions } from './live-cluster.ts';

export { openRig } from './rigs.ts';

/** The channel limits the size of a message, so long strings are sent in chunks. */
const maxChunkLength = 1_000_000;

/** A chunk of the JSON reply, and the number of characters that remain. */
type ReplyChunk = readonly [text: string, left: number];

/**
 * The entry points of the core's sandbox. The host calls them by name. `text` is JSON, or its final
 * chunk if the earlier ones were passed to `take`.
 */
export interface Stage {
  take(chunk: string): void;
  /**
   * Receives a batch of persisted etcd state, as SavedLines. All batches arrive before `begin`,
   * whose input omits them.
   */
  remember(text: string): ReplyChunk;
  begin(text: string): ReplyChunk;
  exchange(text: string): ReplyChunk;
  /** Returns the next chunk of the last reply. */
  goOn(): ReplyChunk;
}

/**
 * Creates the entry points through which the host drives a live cluster. `learnerExercises` lists
 * the parts that are the learner's files.
 */
export function makeStage(
  parts: ClusterParts,
  loaders: Loaders,
  learnerExercises: readonly string[],
  mistake?: Mistake,
): Stage {
  const inputChunks: string[] = [];
  const savedLines: Record<keyof SavedLines, string[]> = { snapshot: [], log: [] };
  let cluster: LiveCluster | undefined;
  let pendingReply = '';
  const readAll = (last: string) => [...inputChunks.splice(0), last].join('');
  const nextChunk = (): ReplyChunk => {
    const chunk = pendingReply.slice(0, maxChunkLength);
    pendingReply = pendingReply.slice(maxChunkLength);
    return [chunk, pendingReply.length];
  };
  const reply = (value: object): ReplyChunk => {
    pendingReply = JSON.stringify(value);
    return nextChunk();
  };
  return {
    take: (chunk) => void inputChunks.push(chunk),
    remember(text) {
      const { snapshot, log } = JSON.parse(readAll(text)) as SavedLines;
      savedLines.snapshot.push(...snapshot);
      savedLines.log.push(...log);
      return reply({});
    },
    begin(text) {
      const saved = { snapshot: savedLines.snapshot.splice(0), log: savedLines.log.splice(0) };
      const options = JSON.parse(readAll(text)) as LiveClusterOptions;
      cluster = new LiveCluster(parts, { ...options, saved, learnerExercises, mistake }, loaders);
      return reply({ components: cluster.components });
    },
    exchange: (text) => reply(cluster!.exchange(JSON.parse(readAll(text)) as CoreInput)),
    goOn: nextChunk,
  };
}
