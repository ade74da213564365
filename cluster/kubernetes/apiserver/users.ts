import type { User } from 'course/kit';
import type { ComponentDefinition } from '../component.ts';

/** The user name and groups that a client authenticates as. */
export type Identity = Pick<User, 'name' | 'groups'>;

/** Users that aren't cluster components, keyed by bearer token. */
export type UsersByToken = Readonly<Record<string, Identity>>;

/**
 * Returns the bearer token for a user or component. In this cluster it's just the name, with spaces
 * replaced by `-`: `scheduler`, `deployment-controller`.
 */
export function tokenOf(clientName: string): string {
  return clientName.replaceAll(' ', '-');
}

/** Finds the component that a client name belongs to. A node's name maps to the kubelet. */
export function findComponent(
  components: readonly ComponentDefinition[],
  clientName: string,
): ComponentDefinition | undefined {
  const name = clientName.startsWith('node-') ? 'kubelet' : clientName;
  const token = tokenOf(name);
  return components.find((each) => tokenOf(each.name) === token);
}

/**
 * Returns the identity that a component authenticates as. `clientName` is the name of the component
 * or its node.
 */
export function getComponentIdentity({ role }: ComponentDefinition, clientName: string): Identity {
  const { kind, name, namespace } = role.to;
  if (kind === 'Group') return { name: `system:node:${clientName}`, groups: [name] };
  if (kind === 'User') return { name, groups: [] };
  const groups = ['system:serviceaccounts', `system:serviceaccounts:${namespace}`];
  return { name: `system:serviceaccount:${namespace}:${name}`, groups };
}
