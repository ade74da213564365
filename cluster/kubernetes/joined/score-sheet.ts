import { keyOf, type SchedulerPlugin } from 'course/kit';

/** The scores that the plugins gave in one attempt. They tell why a node was chosen. */
export class ScoreSheet {
  readonly #scores = new Map<string, number>();

  /** The same plugin, whose scores are noted here. */
  follow({ score, ...plugin }: SchedulerPlugin): SchedulerPlugin {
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

  /** A scheduler asks for no scores if only one node fits. */
  explain(nodeName: string): string {
    const all = [...this.#scores.values()];
    if (all.length <= 1) return 'it is the only node that fits';
    const [own = 0, best] = [this.#scores.get(nodeName), Math.max(...all)];
    if (own < best) return `it scored ${own}, but the best node scored ${best}`;
    const equals = all.filter((each) => each === best).length;
    const rank = equals === 1 ? 'it has' : `it is one of ${equals} with`;
    return `${all.length} nodes fit, and ${rank} the best score`;
  }

  #add(nodeName: string, score: number): void {
    this.#scores.set(nodeName, (this.#scores.get(nodeName) ?? 0) + score);
  }
}
