import type { Container, PodSpec, SecurityContext } from 'course/kit';

/** The security context of a Pod or a container, with the fields that only the standards read. */
export type Context = SecurityContext & {
  readonly appArmorProfile?: { readonly type: string };
  readonly seLinuxOptions?: {
    readonly type?: string;
    readonly user?: string;
    readonly role?: string;
  };
  readonly procMount?: string;
};

type Judge = (context: Context) => unknown;

/** All containers of a Pod, in the order in which they start. */
export function listContainers(spec: PodSpec): Container[] {
  const { initContainers = [], containers = [], ephemeralContainers = [] } = spec;
  return [...initContainers, ...containers, ...ephemeralContainers];
}

/** `containers "a", "b" must ...`; empty if none is bad. */
export function tellContainers(spec: PodSpec, isBad: Judge, text: string): string {
  const names = listContainers(spec)
    .filter(({ securityContext = {} }) => isBad(securityContext))
    .map(({ name }) => name);
  return names.length > 0 ? `${many('container', names)} ${quoteAll(names)} ${text}` : '';
}

/** `pod and container "a" must not ...`; empty if neither the Pod nor a container is bad. */
export function findSetters(spec: PodSpec, isBad: Judge, text: string): string {
  const ofContainers = tellContainers(spec, isBad, text);
  if (!isBad((spec.securityContext ?? {}) as Context)) return ofContainers;
  return ofContainers ? `pod and ${ofContainers}` : `pod ${text}`;
}

/** `pod or container "a" must ...`, for a field that the Pod or each container must have. */
export function findUnset(
  spec: PodSpec,
  field: 'runAsNonRoot' | 'seccompProfile',
  text: string,
): string {
  if (spec.securityContext?.[field]) return '';
  const ofContainers = tellContainers(spec, (context) => !context[field], text);
  return ofContainers && `pod or ${ofContainers}`;
}

/** The noun in the plural if there are several. */
export function many(noun: string, names: readonly string[]): string {
  return names.length > 1 ? `${noun}s` : noun;
}

/** `"a", "b"` */
export function quoteAll(names: readonly string[]): string {
  return names.map((name) => JSON.stringify(name)).join(', ');
}
