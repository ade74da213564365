import type { NodeInfo, Pod, Status } from 'course/kit';
import { msg, t } from '#simulation';

/** The exercise's module. */
export type TaintsPart = typeof import('#exercise/scheduler/taints-tolerations');
export type AffinityPart = typeof import('#exercise/scheduler/node-affinity');
export type ResourcesPart = typeof import('#exercise/scheduler/node-resources-fit');

/** The filter plugins, in the order that they run. */
export const pluginNames = ['cordon', 'taints', 'affinity', 'room'] as const;
export type PluginName = (typeof pluginNames)[number];
/** The plugins that also score nodes. */
export const scorerNames = ['taints', 'affinity', 'room'] as const;
export type ScorerName = (typeof scorerNames)[number];
export type Weights = Readonly<Record<ScorerName, number>>;

const pluginLabels: Readonly<Record<PluginName, string>> = {
  cordon: msg('plugin::cordon'),
  taints: msg('plugin::taints'),
  affinity: msg('plugin::affinity'),
  room: msg('plugin::room'),
};

/** Returns a plugin's display name. */
export function formatPlugin(name: PluginName): string {
  return t(pluginLabels[name]);
}

/** The result for one node: either the plugin that rejected it and why, or its scores. */
export interface Verdict {
  readonly node: string;
  readonly rejectedBy?: PluginName;
  readonly reasons: readonly string[];
  readonly points?: Readonly<Record<ScorerName, number>>;
  readonly total?: number;
}

/** Runs the four scheduler plugins in order. */
export class Plugins {
  constructor(
    private readonly resources: ResourcesPart,
    private readonly affinity: AffinityPart,
    private readonly taints: TaintsPart,
  ) {}

  request(pod: Pod): { cpu: number; memory: number } {
    const { cpu = 0, memory = 0 } = this.resources.podRequest(pod);
    return { cpu, memory };
  }

  /** Filters all the nodes, then scores the feasible ones. */
  evaluate(pod: Pod, infos: readonly NodeInfo[], weights: Weights): Verdict[] {
    const filtered = infos.map((info) => ({ info, ...this.filter(pod, info) }));
    const feasible = filtered.filter((each) => !each.rejectedBy).map(({ info }) => info);
    const points = feasible.length === 0 ? [] : this.score(pod, feasible);
    return filtered.map(({ info, rejectedBy, reasons }) => {
      const node = info.node.metadata?.name ?? '';
      if (rejectedBy) return { node, rejectedBy, reasons };
      const nodePoints = points[feasible.indexOf(info)]!;
      const total = scorerNames.reduce((sum, name) => sum + nodePoints[name] * weights[name], 0);
      return { node, reasons, points: nodePoints, total };
    });
  }

  /** Runs the filters, stopping at the first rejection. */
  private filter(pod: Pod, info: NodeInfo) {
    const filters: Record<PluginName, () => Status> = {
      cordon: () => this.taints.filterUnschedulable(pod, info.node),
      taints: () => this.taints.filterTaints(pod, info.node),
      affinity: () => this.affinity.filterNodeAffinity(pod, info.node),
      room: () => this.resources.filterResources(pod, info),
    };
    for (const rejectedBy of pluginNames) {
      const { code, reasons } = filters[rejectedBy]();
      if (code !== 'Success') return { rejectedBy, reasons };
    }
    return { reasons: [] };
  }

  private score(pod: Pod, feasible: readonly NodeInfo[]): Record<ScorerName, number>[] {
    const nodes = feasible.map(({ node }) => node);
    const taints = this.taints.scoreTaints(pod, nodes);
    const affinity = this.affinity.scoreNodeAffinity(pod, nodes);
    const room = this.resources.scoreLeastAllocated(pod, feasible);
    return feasible.map((_, i) => ({ taints: taints[i]!, affinity: affinity[i]!, room: room[i]! }));
  }
}
