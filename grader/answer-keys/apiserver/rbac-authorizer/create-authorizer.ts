import type { KubernetesObject } from 'course/kit';
import { RbacAuthorizer, type RbacListers } from '#exercise/apiserver/rbac-authorizer';
import { runBeside, shown } from '#suite';
import { createListers, type RbacObjects } from './objects.ts';

/**
 * Creates the learner's authorizer for a cluster. A test can pass its own listers to change their
 * contents later. The listers' names appear in failure messages.
 */
export function createAuthorizer(
  cluster: RbacObjects,
  overrides: Partial<ReturnType<typeof createListers>> = {},
) {
  const listers = { ...createListers(cluster), ...overrides };
  const authorizer = new RbacAuthorizer(listers);
  for (const [name, lister] of Object.entries(listers)) shown(lister, name, authorizer);
  return authorizer;
}

/**
 * Creates the learner's authorizer with listers that run inside the sandbox, so their calls are
 * fast and don't appear in failure messages. Like real caches, they return the same object
 * instances every time.
 */
export function createFastAuthorizer(cluster: RbacObjects): RbacAuthorizer {
  return new RbacAuthorizer(runBeside(RbacAuthorizer, createSandboxListers, cluster));
}

/** Sent to the sandbox as source text, so it can't use anything else in this file. */
function createSandboxListers(cluster: RbacObjects): RbacListers {
  const createLister = (items: readonly KubernetesObject[] = []) => ({
    get: (namespace: string, name: string) =>
      items.find(
        ({ metadata }) => metadata?.name === name && (metadata.namespace ?? '') === namespace,
      ),
    list: (namespace?: string) =>
      items.filter(({ metadata }) => !namespace || metadata?.namespace === namespace),
  });
  return {
    roles: createLister(cluster.roles),
    clusterRoles: createLister(cluster.clusterRoles),
    roleBindings: createLister(cluster.roleBindings),
    clusterRoleBindings: createLister(cluster.clusterRoleBindings),
  } as RbacListers;
}
