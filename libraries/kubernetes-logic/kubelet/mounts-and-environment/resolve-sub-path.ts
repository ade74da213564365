import type { VolumeMount } from 'course/kit';
import { expandVariables } from './expand-variables.ts';
import { hasBacksteps } from './paths.ts';
import { MissingSource } from './sources.ts';

/**
 * Returns the path within the volume to mount, or '' for all of it. It's validated here because the
 * apiserver can't check variable values. Throws MissingSource.
 * Upstream: kubernetes pkg/kubelet/kubelet_pods.go, makeMounts.
 */
export function resolveSubPath(
  { subPath, subPathExpr }: VolumeMount,
  variables: ReadonlyMap<string, string>,
): string {
  const path = subPathExpr ? expandStrictly(subPathExpr, variables) : (subPath ?? '');
  if (path.startsWith('/'))
    throw new MissingSource(`error SubPath \`${path}\` must not be an absolute path`);
  if (hasBacksteps(path))
    throw new MissingSource(`unable to provision SubPath \`${path}\`: must not contain '..'`);
  return path
    .split('/')
    .filter((name) => name !== '' && name !== '.')
    .join('/');
}

/** Unlike in a command, every variable must have a value here. */
function expandStrictly(text: string, variables: ReadonlyMap<string, string>): string {
  const names = [...text.matchAll(/\$(?:\$|\(([^)]*)\))/g)].flatMap(([, name]) => name ?? []);
  const missing = new Set(names.filter((name) => !variables.get(name)));
  if (missing.size === 0) return expandVariables(text, variables);
  throw new MissingSource(`missing value for ${[...missing].sort().join(', ')}`);
}
