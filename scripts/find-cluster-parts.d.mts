/** Writes `cluster/kubernetes/found/` below `root`. */
export function findClusterParts(root: string): void;
