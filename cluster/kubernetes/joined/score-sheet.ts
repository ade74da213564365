import { keyOf, type SchedulerPlugin } from 'course/kit';

/** Records the plugins' scores during one scheduling attempt, to explain why a node was chosen. */
export class ScoreSheet {
  readonly #scores = new Map<string, number>();

  /** Wraps a plugin so that its weighted scores are recorded. */
  wrap({ score, ...plugin }: SchedulerPlugin): SchedulerPlugin {
    if (!score) return plugin;
    return {
      ...plugin,
      score: (pod, feasible, all) => {
        const scores = score(pod, feasible, all);
        for (const [i, { node }] of feasible.entries())
          this.#add(keyOf(node), (scores[i] ?? 0) * (plugin.weight ?? 1));
        return scores;
      },
    };
  }

  clear(): void {
    this.#scores.clear();
  }

  /** Explains why a node was chosen. The scheduler skips scoring if only one node fits. */
  explain(nodeName: string): string {
    const scores = [...this.#scores.values()];
    if (scores.length <= 1) return 'it is the only node that fits';
    const [nodeScore = 0, best] = [this.#scores.get(nodeName), Math.max(...scores)];
    if (nodeScore < best) return `it scored ${nodeScore}, but the best node scored ${best}`;
    const tiedCount = scores.filter((each) => each === best).length;
    const rank = tiedCount === 1 ? 'it has' : `it is one of ${tiedCount} with`;
    return `${scores.length} nodes fit, and ${rank} the best score`;
  }

  #add(nodeName: string, score: number): void {
    this.#scores.set(nodeName, (this.#scores.get(nodeName) ?? 0) + score);
  }
}
