import { ApiError } from '../api-error.ts';
import { bindMethods } from '../bind-methods.ts';
import type { Client } from '../client.ts';
import type { Clock } from '../clock.ts';
import { deepEqual } from '../equality.ts';
import type { Node, Pod, Stored, Taint } from '../kubernetes.ts';
import type { Lister } from './informer.ts';
import { withEvictionTaint, withoutEvictionTaint } from './node-taints.ts';
import { markedNotReady, silentConditions } from './silent-node.ts';

export interface NodeWriterParts {
  readonly client: Client;
  readonly pods: Lister<Pod>;
  readonly clock: Clock;
}

/**
 * Writes the node lifecycle controller's decisions, unless they're already in place. Only `setTaints` throws on a rejected
 * write. The other methods rely on the controller rechecking every node every few seconds.
 */
export class NodeWriter {
  readonly #parts: NodeWriterParts;

  constructor(parts: NodeWriterParts) {
    bindMethods(this, NodeWriter);
    this.#parts = parts;
  }

  /** Replaces the node's taints. Throws ApiError if the write is rejected. */
  setTaints(node: Stored<Node>, taints: Taint[]): void {
    if (deepEqual(taints, node.spec?.taints)) return;
    this.#parts.client.update('nodes', { ...node, spec: { ...node.spec, taints } });
  }

  /** Adds the eviction taint that matches the node's `Ready` condition (`not-ready` or `unreachable`) and removes the other one. */
  giveEvictionTaint(node: Stored<Node>): void {
    const taints = withEvictionTaint(node, this.#parts.clock.now());
    ignoreApiError(() => this.setTaints(node, taints));
  }

  /** Removes the node's eviction taint and keeps all its other taints. */
  removeEvictionTaint(node: Stored<Node>): void {
    ignoreApiError(() => this.setTaints(node, withoutEvictionTaint(node)));
  }

  /** Sets `Ready` and similar conditions to Unknown. Returns the node, or undefined if the write is rejected. */
  markSilent(node: Stored<Node>): Stored<Node> | undefined {
    const conditions = silentConditions(node, this.#parts.clock.now());
    if (deepEqual(conditions, node.status?.conditions)) return node;
    const status = { ...node.status, conditions };
    return ignoreApiError(() => this.#parts.client.updateStatus('nodes', { ...node, status }));
  }

  /** Marks Pods as not ready if their node's `Ready` is Unknown, so that Services stop sending them traffic. */
  markPodsNotReady(nodes: readonly Stored<Node>[]): void {
    const { client, pods, clock } = this.#parts;
    const unknown = new Set(nodes.filter(isUnknown).map(({ metadata }) => metadata.name));
    for (const pod of pods.list()) {
      const marked = unknown.has(pod.spec?.nodeName ?? '') && markedNotReady(pod, clock.now());
      if (marked) ignoreApiError(() => client.updateStatus('pods', marked));
    }
  }
}

function isUnknown({ status }: Node): boolean {
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'Unknown';
}

function ignoreApiError<T>(write: () => T): T | undefined {
  try {
    return write();
  } catch (error) {
    if (error instanceof ApiError) return undefined;
    throw error;
  }
}
