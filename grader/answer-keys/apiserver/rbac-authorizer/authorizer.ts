import type { KubernetesObject } from 'course/kit';
import { RbacAuthorizer, type RbacListers } from '#exercise/apiserver/rbac-authorizer';
import { runBeside, shown } from '#suite';
import { shelves, type World } from './objects.ts';

/** A graded authorizer over a world, or over shelves that the test changes. A learner reads the listers' names. */
export function authorizer(world: World, changing: Partial<ReturnType<typeof shelves>> = {}) {
  const listers = { ...shelves(world), ...changing };
  const graded = new RbacAuthorizer(listers);
  for (const [name, lister] of Object.entries(listers)) shown(lister, name, graded);
  return graded;
}

/**
 * A graded authorizer whose listers stand beside it. Their calls take no time and are not shown. As real caches do, they give
 * the very same objects each time.
 */
export function makeQuickAuthorizer(world: World): RbacAuthorizer {
  return new RbacAuthorizer(runBeside(RbacAuthorizer, makeListers, world));
}

/** Goes to the graded code as text, so it uses nothing of this file. */
function makeListers(world: World): RbacListers {
  const makeLister = (items: readonly KubernetesObject[] = []) => ({
    get: (namespace: string, name: string) =>
      items.find(
        ({ metadata }) => metadata?.name === name && (metadata.namespace ?? '') === namespace,
      ),
    list: (namespace?: string) =>
      items.filter(({ metadata }) => !namespace || metadata?.namespace === namespace),
  });
  return {
    roles: makeLister(world.roles),
    clusterRoles: makeLister(world.clusterRoles),
    roleBindings: makeLister(world.roleBindings),
    clusterRoleBindings: makeLister(world.clusterRoleBindings),
  } as RbacListers;
}
