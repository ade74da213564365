import type { ScenarioCluster, ScenarioOptions } from './scenario-cluster.ts';
import type { Shell } from './shell.ts';

/** The situation that a question describes. The commands that it runs are the question's output. */
export interface Scenario extends ScenarioOptions {
  play(cluster: ScenarioCluster, shell: Shell): Promise<void>;
}

/** Scenarios by the id of their question. */
export type Scenarios = Readonly<Record<string, Scenario>>;
