import type { User } from 'course/kit';
import type { ComponentFacts } from '../component.ts';

/** Who somebody is to the apiserver. */
export type Identity = Pick<User, 'name' | 'groups'>;

/** People and others who are no component, by their tokens. */
export type People = Readonly<Record<string, Identity>>;

/** The token of somebody: in this cluster simply the name, with `-` for blanks: `scheduler`, `deployment-controller`. */
export function tokenOf(who: string): string {
  return who.replaceAll(' ', '-');
}

/** Finds the component that speaks under a name. A node's name is that of its kubelet. */
export function findComponent(
  components: readonly ComponentFacts[],
  who: string,
): ComponentFacts | undefined {
  const name = who.startsWith('node-') ? 'kubelet' : who;
  const token = tokenOf(name);
  return components.find((each) => tokenOf(each.name) === token);
}

/** Gives the user that a component is; `who` is its name, or that of its node. */
export function identifyComponent({ role }: ComponentFacts, who: string): Identity {
  const { kind, name, namespace } = role.to;
  if (kind === 'Group') return { name: `system:node:${who}`, groups: [name] };
  if (kind === 'User') return { name, groups: [] };
  const groups = ['system:serviceaccounts', `system:serviceaccounts:${namespace}`];
  return { name: `system:serviceaccount:${namespace}:${name}`, groups };
}
