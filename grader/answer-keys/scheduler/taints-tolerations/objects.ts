import type { Node, Pod, Status, Taint, Toleration } from 'course/kit';

/**
 * Parses a taint in kubectl's format: `dedicated=db:NoSchedule`, or `old:NoSchedule` without a
 * value.
 */
export function taint(text: string): Taint {
  const [, key = '', value, effect = ''] = /^([^=:]*)(?:=([^:]*))?:(.*)$/.exec(text) ?? [];
  return { key, effect, ...(value !== undefined && { value }) };
}

/** Formats a taint the way that `taint` parses it. */
export function formatTaint({ key, value, effect }: Taint): string {
  return `${key}${value === undefined ? '' : `=${value}`}:${effect}`;
}

/** Creates a node with these taints, in the format that `taint` parses. */
export function node(...taints: string[]): Node {
  return { spec: { taints: taints.map(taint) } };
}

/** Creates a Pod with these tolerations. */
export function pod(...tolerations: Toleration[]): Pod {
  return { spec: { containers: [], tolerations } };
}

/** The status for a node that passes a filter. */
export const fits: Status = { code: 'Success', reasons: [] };

/** Returns the status for a node that a filter rejects. */
export function rejection(reason: string): Status {
  return { code: 'UnschedulableAndUnresolvable', reasons: [reason] };
}

/** Returns the status for an untolerated taint, given as `dedicated: db`. */
export function taintRejection(keyAndValue: string): Status {
  return rejection(`node(s) had untolerated taint {${keyAndValue}}`);
}
