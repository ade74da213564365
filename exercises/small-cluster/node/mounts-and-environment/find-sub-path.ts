import type { VolumeMount } from 'course/kit';
import { expandVariables } from './expand-variables.ts';
import { hasBacksteps } from './paths.ts';
import { MissingSource } from './sources.ts';

/**
 * The part of a volume that a container wants to see, '' for all of it. The apiserver has looked at what is written there, but not at
 * the values of variables. Throws MissingSource. Upstream: kubernetes pkg/kubelet/kubelet_pods.go, makeMounts.
 */
export function findSubPath(
  { subPath, subPathExpr }: VolumeMount,
  variables: ReadonlyMap<string, string>,
): string {
  const path = subPathExpr ? expandAll(subPathExpr, variables) : (subPath ?? '');
  if (path.startsWith('/'))
    throw new MissingSource(`error SubPath \`${path}\` must not be an absolute path`);
  if (hasBacksteps(path))
    throw new MissingSource(`unable to provision SubPath \`${path}\`: must not contain '..'`);
  return path
    .split('/')
    .filter((name) => name !== '' && name !== '.')
    .join('/');
}

/** Here, unlike in a command, every variable must have a value. */
function expandAll(text: string, variables: ReadonlyMap<string, string>): string {
  const names = [...text.matchAll(/\$(?:\$|\(([^)]*)\))/g)].flatMap(([, name]) => name ?? []);
  const missing = new Set(names.filter((name) => !variables.get(name)));
  if (missing.size === 0) return expandVariables(text, variables);
  throw new MissingSource(`missing value for ${[...missing].sort().join(', ')}`);
}
