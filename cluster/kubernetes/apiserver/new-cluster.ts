import {
  ApiError,
  type Client,
  type ClusterRole,
  type ClusterRoleBinding,
  deepEqual,
  type PolicyRule,
  type ResourceName,
  type ResourceTypes,
  type StorageClass,
} from 'course/kit';
import { findObject } from '#small-cluster';
import type { ComponentFacts } from '../component.ts';
import { ownProvisioner } from '../objects/provisioners.ts';
import { bootstrapBindings, bootstrapRoles } from './bootstrap-policy.ts';
import { firstNamespaces } from './defaults-and-validation/namespaces.ts';

/** Writes what a cluster begins with, as far as etcd does not have it from an earlier life. */
export function fillNewCluster(
  client: Client,
  components: readonly ComponentFacts[],
  bindings: readonly ClusterRoleBinding[],
): void {
  for (const name of firstNamespaces) createMissing(client, 'namespaces', { metadata: { name } });
  for (const role of bootstrapRoles(components)) completeRole(client, role);
  for (const binding of [...bootstrapBindings(components), ...bindings])
    createMissing(client, 'clusterrolebindings', binding);
}

/**
 * A role from an earlier version gets the rules that it lacks; what people have added stays.
 * Upstream: kubernetes pkg/registry/rbac/reconciliation/reconcile_role.go.
 */
function completeRole(client: Client, role: ClusterRole): void {
  if (createMissing(client, 'clusterroles', role)) return;
  const stored = findObject(client, 'clusterroles', '', role.metadata?.name ?? '');
  // With a learner's part even that can be gone, and the cluster has to start all the same.
  if (!stored) return;
  const { rules = [] } = stored;
  const has = (rule: PolicyRule) => rules.some((each) => deepEqual(each, rule));
  const missing = (role.rules ?? []).filter((rule) => !has(rule));
  if (missing.length > 0)
    client.update('clusterroles', { ...stored, rules: [...rules, ...missing] });
}

/** The class of the volumes that nobody has prepared. */
export const usualStorageClass: StorageClass = {
  metadata: {
    name: 'standard',
    annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' },
  },
  provisioner: ownProvisioner,
  reclaimPolicy: 'Delete',
  volumeBindingMode: 'Immediate',
};

/** Stores an object unless there is one with that name. True if it is new. */
export function createMissing<R extends ResourceName>(
  client: Client,
  resource: R,
  object: ResourceTypes[R],
): boolean {
  try {
    client.create(resource, object);
    return true;
  } catch (error) {
    if (!(error instanceof ApiError && error.reason === 'AlreadyExists')) throw error;
    return false;
  }
}
