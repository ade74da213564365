import type { SavedLines } from '../etcd/saved/saved-state.ts';
import type { Loaders } from '../loaders.ts';
import type { ClusterParts } from '../parts.ts';
import type { Input } from './exchange.ts';
import { type Beginning, LiveCluster } from './live-cluster.ts';
import type { Mistake } from './switches.ts';

export { openRig } from './rigs.ts';

/** A channel carries no more than this at once, so long texts cross in pieces. */
const pieceLength = 1_000_000;

/** What comes back: whether there is more, as a piece of JSON. */
type Answer = readonly [text: string, left: number];

/** The calls by which a core's process is driven. `text` is JSON, or its last piece after others were taken. */
export interface Stage {
  take(piece: string): void;
  /** Some lines of what etcd has left behind, as SavedLines. All of them come before `begin`, which gets none. */
  remember(text: string): Answer;
  begin(text: string): Answer;
  exchange(text: string): Answer;
  /** The next piece of the last answer. */
  goOn(): Answer;
}

/** Makes a live cluster of its parts, to be driven from outside of its process. Those of `own` are the learner's. */
export function makeStage(
  parts: ClusterParts,
  loaders: Loaders,
  own: readonly string[],
  mistake?: Mistake,
): Stage {
  const taken: string[] = [];
  const remembered: Record<keyof SavedLines, string[]> = { snapshot: [], log: [] };
  let cluster: LiveCluster | undefined;
  let answer = '';
  const readAll = (last: string) => [...taken.splice(0), last].join('');
  const goOn = (): Answer => {
    const piece = answer.slice(0, pieceLength);
    answer = answer.slice(pieceLength);
    return [piece, answer.length];
  };
  const tell = (value: object): Answer => {
    answer = JSON.stringify(value);
    return goOn();
  };
  return {
    take: (piece) => void taken.push(piece),
    remember(text) {
      const { snapshot, log } = JSON.parse(readAll(text)) as SavedLines;
      remembered.snapshot.push(...snapshot);
      remembered.log.push(...log);
      return tell({});
    },
    begin(text) {
      const saved = { snapshot: remembered.snapshot.splice(0), log: remembered.log.splice(0) };
      const beginning = JSON.parse(readAll(text)) as Beginning;
      cluster = new LiveCluster(parts, { ...beginning, saved, own, mistake }, loaders);
      return tell({ components: cluster.components });
    },
    exchange: (text) => tell(cluster!.exchange(JSON.parse(readAll(text)) as Input)),
    goOn,
  };
}
