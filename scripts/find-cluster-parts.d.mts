/** Generates `cluster/kubernetes/found/` under `root`. */
export function findClusterParts(root: string): void;
