import {
  formatMicroTime,
  formatTime,
  type Lease,
  type Node,
  type NodeCondition,
  type Pod,
  type Taint,
  type Toleration,
} from 'course/kit';

/**
 * The time at which the suite's clock starts. All other times in the suite are seconds after it.
 */
export const startMs = 1735689600000;

/** Converts seconds after `startMs` to a clock reading. */
export const timeAt = (seconds: number): number => startMs + seconds * 1000;
/** Converts seconds after `startMs` to an API timestamp. */
export const timestampAt = (seconds: number): string => formatTime(timeAt(seconds));

export const notReady = 'node.kubernetes.io/not-ready';
export const unreachable = 'node.kubernetes.io/unreachable';

/** Builds a minimal condition, which is short enough for a failure message to show in full. */
export function condition(type: string, status: string, heartbeat?: number): NodeCondition {
  const lastHeartbeatTime = heartbeat === undefined ? undefined : timestampAt(heartbeat);
  return { type, status, ...(lastHeartbeatTime && { lastHeartbeatTime }) };
}

/** Builds a condition with every field set, which last changed at second 0. */
export function fullCondition(type: string, status: string, heartbeat = 0): NodeCondition {
  return {
    ...condition(type, status, heartbeat),
    reason: 'KubeletSays',
    message: 'so it is',
    lastTransitionTime: timestampAt(0),
  };
}

export interface NodeOptions {
  /** The status of the Ready condition. If omitted, the node has no such condition. */
  readonly ready?: string;
  readonly heartbeat?: number;
  readonly conditions?: NodeCondition[];
  readonly zone?: string;
  readonly region?: string;
  readonly excluded?: boolean;
  readonly taints?: Taint[];
  readonly unschedulable?: boolean;
}

/** Builds a node that was created at second 0. */
export function node(name: string, options: NodeOptions = {}): Node {
  const { ready, heartbeat, conditions = [], zone, region, excluded } = options;
  const labels = {
    ...(zone !== undefined && { 'topology.kubernetes.io/zone': zone }),
    ...(region !== undefined && { 'topology.kubernetes.io/region': region }),
    ...(excluded && { 'node.kubernetes.io/exclude-disruption': 'true' }),
  };
  const spec = {
    ...(options.taints && { taints: options.taints }),
    ...(options.unschedulable !== undefined && { unschedulable: options.unschedulable }),
  };
  const allConditions = [...(ready ? [condition('Ready', ready, heartbeat)] : []), ...conditions];
  return {
    ...(allConditions.length > 0 && { status: { conditions: allConditions } }),
    ...(Object.keys(spec).length > 0 && { spec }),
    metadata: {
      name,
      ...(Object.keys(labels).length > 0 && { labels }),
      uid: `uid-${name}`,
      creationTimestamp: timestampAt(0),
    },
  };
}

/** Builds a node's Lease, last renewed `renewed` seconds after `startMs`. */
export function lease(name: string, renewed?: number): Lease {
  return {
    metadata: { namespace: 'kube-node-lease', name },
    spec: {
      holderIdentity: name,
      ...(renewed !== undefined && { renewTime: formatMicroTime(timeAt(renewed)) }),
    },
  };
}

/** Builds a Pod in the default namespace. */
export function pod(name: string, nodeName?: string, tolerations?: Toleration[]): Pod {
  return {
    metadata: { namespace: 'default', name },
    spec: {
      containers: [{ name: 'c', image: 'i' }],
      ...(nodeName && { nodeName }),
      ...(tolerations && { tolerations }),
    },
  };
}

export const taint = (key: string, effect = 'NoExecute'): Taint => ({ key, effect });

/** Builds a toleration for a NoExecute taint. Without `tolerationSeconds`, it never expires. */
export const toleration = (key: string, tolerationSeconds?: number): Toleration => ({
  key,
  operator: 'Exists',
  effect: 'NoExecute',
  ...(tolerationSeconds !== undefined && { tolerationSeconds }),
});

/** The five-minute tolerations that the API server adds to every Pod. */
export const defaultTolerations = [toleration(notReady, 300), toleration(unreachable, 300)];

/**
 * Returns whether a toleration matches a taint. The numeric operators aren't supported.
 * Upstream: k8s.io/api/core/v1, ToleratesTaint.
 */
export function tolerates({ key, effect, operator, value }: Toleration, taint: Taint): boolean {
  if (effect && effect !== taint.effect) return false;
  if (key && key !== taint.key) return false;
  return operator === 'Exists' || (Boolean(key) && (value ?? '') === (taint.value ?? ''));
}

/** Formats taints as sorted strings such as `not-ready:NoExecute`. */
export function formatTaints(taints: readonly Taint[] | undefined): string[] {
  return (taints ?? [])
    .map(({ key, effect }) => `${key.replace('node.kubernetes.io/', '')}:${effect}`)
    .sort();
}
