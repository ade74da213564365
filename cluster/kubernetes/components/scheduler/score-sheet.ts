import { keyOf, type NodeInfo, type SchedulerPlugin } from 'course/kit';

/** What the plugins said about one node. */
export interface NodeResult {
  readonly info: NodeInfo;
  /** The first plugin whose filter failed. */
  rejectedBy?: string;
  /** The weighted scores, by plugin. */
  readonly scores: Map<string, number>;
  /** Undefined if the node wasn't scored. */
  total?: number;
}

/** Records the plugins' results during one scheduling attempt, to explain its outcome. */
export class ScoreSheet {
  readonly #results = new Map<string, NodeResult>();

  /** Wraps a plugin so that its rejections and weighted scores are recorded. */
  wrap(plugin: SchedulerPlugin): SchedulerPlugin {
    const { name, filter, score, weight = 1 } = plugin;
    return {
      ...plugin,
      ...(filter && {
        filter: (pod, info, all) => {
          const status = filter(pod, info, all);
          const result = this.#resultOf(info);
          if (status.code !== 'Success') result.rejectedBy ??= name;
          return status;
        },
      }),
      ...(score && {
        score: (pod, feasible, all) => {
          const scores = score(pod, feasible, all);
          for (const [i, info] of feasible.entries())
            this.#addScore(info, name, (scores[i] ?? 0) * weight);
          return scores;
        },
      }),
    };
  }

  get results(): NodeResult[] {
    return [...this.#results.values()];
  }

  clear(): void {
    this.#results.clear();
  }

  /** Explains why a node was chosen. The scheduler skips scoring if only one node fits. */
  explain(nodeName: string): string {
    const scores = this.results.flatMap(({ total }) => total ?? []);
    if (scores.length <= 1) return 'it is the only node that fits';
    const nodeScore = this.#results.get(nodeName)?.total ?? 0;
    const best = Math.max(...scores);
    if (nodeScore < best) return `it scored ${nodeScore}, but the best node scored ${best}`;
    const tiedCount = scores.filter((each) => each === best).length;
    const rank = tiedCount === 1 ? 'it has' : `it is one of ${tiedCount} with`;
    return `${scores.length} nodes fit, and ${rank} the best score`;
  }

  #addScore(info: NodeInfo, plugin: string, score: number): void {
    const result = this.#resultOf(info);
    result.scores.set(plugin, score);
    result.total = (result.total ?? 0) + score;
  }

  #resultOf(info: NodeInfo): NodeResult {
    const name = keyOf(info.node);
    if (!this.#results.has(name)) this.#results.set(name, { info, scores: new Map() });
    return this.#results.get(name)!;
  }
}
