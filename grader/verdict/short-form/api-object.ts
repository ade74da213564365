/** An object of the Kubernetes API without its wrappers: `Pod shop/web`, and what `metadata` and `spec` hold. */
export interface OpenedObject {
  readonly title: string;
  readonly fields: readonly Field[];
}

export type Field = readonly [key: string, value: unknown];
type Fields = Readonly<Record<string, unknown>>;

/** How a kind is known where an object does not say it, as most objects of suites do not. */
interface Kind {
  /** Fields that no other kind has. */
  readonly signs: readonly string[];
  /** Fields and parameters that hold such objects. */
  readonly heldBy?: RegExp;
  /** The names in its `status` cannot be taken for those of a `spec`. */
  readonly opensStatus?: boolean;
  /** A list that its type demands, and that says nothing while it is empty. */
  readonly filler?: string;
}

const kinds: ReadonlyMap<string, Kind> = new Map(
  Object.entries({
    Pod: {
      signs: ['containers', 'containerStatuses', 'podIP', 'podIPs'],
      heldBy: /^(pod|victim)s?$/,
      opensStatus: true,
      filler: 'containers',
    },
    Node: {
      signs: ['allocatable', 'taints', 'unschedulable'],
      heldBy: /^nodes?$/,
      opensStatus: true,
    },
    Service: { signs: ['clusterIP', 'clusterIPs', 'externalName'], heldBy: /^services?$/ },
    EndpointSlice: { signs: ['addressType', 'endpoints'], heldBy: /^slices?$/ },
    Ingress: { signs: ['ingressClassName', 'defaultBackend'], heldBy: /^ingress(es)?$/ },
    IngressClass: { signs: ['controller'] },
    Deployment: { signs: ['strategy'], heldBy: /^deployments?$/ },
    ReplicaSet: { signs: [], heldBy: /^replicaSets?$/ },
    StatefulSet: { signs: ['serviceName'] },
    PodDisruptionBudget: { signs: ['disruptionsAllowed'], heldBy: /^budgets?$/, opensStatus: true },
    Lease: { signs: ['renewTime', 'holderIdentity'], heldBy: /^leases?$/ },
  }),
);

/**
 * `holder` is the field or parameter that holds the value. Undefined for all other values, and where the wrappers say
 * something: in a patch, which has neither a name nor a kind, and where two of them have a field of the same name.
 */
export function openApiObject(value: object, holder: string): OpenedObject | undefined {
  const { kind: said, metadata = {}, spec = {}, status = {}, ...rest } = value as Fields;
  if (!isFields(metadata) || !isFields(spec) || !isFields(status)) return undefined;
  const { name, namespace, ...about } = metadata;
  const inside = [metadata, spec, status].flatMap(Object.keys);
  if (inside.length === 0 || ![said, name, namespace].every(isPlainName)) return undefined;
  const kind = (said as string | undefined) ?? findKind([...inside, ...Object.keys(rest)], holder);
  if (name === undefined && (kind === undefined || namespace !== undefined)) return undefined;
  const { opensStatus, filler } = kinds.get(kind ?? '') ?? {};
  const state = opensStatus || !('status' in value) ? status : { status };
  const fields = [about, spec, rest, state]
    .flatMap(Object.entries)
    .filter(([key, item]) => !(key === filler && Array.isArray(item) && item.length === 0));
  if (new Set(fields.map(([key]) => key)).size < fields.length) return undefined;
  const key = [namespace, name].filter(Boolean).join('/');
  return { title: `${kind ?? 'object'} ${key}`.trimEnd(), fields };
}

/** The kind of an object that does not say it, by the names of its fields and of what holds it. */
export function findKind(keys: readonly string[], holder: string): string | undefined {
  const bySign = [...kinds].find(([, { signs }]) => signs.some((sign) => keys.includes(sign)));
  return (bySign ?? [...kinds].find(([, { heldBy }]) => heldBy?.test(holder)))?.[0];
}

/** Not there, or a text that needs no quotes. */
function isPlainName(value: unknown): boolean {
  return value === undefined || (typeof value === 'string' && /^\w[\w.:-]{0,62}$/.test(value));
}

/** An object that is nothing but its fields. */
export function isFields(value: unknown): value is Fields {
  if (typeof value !== 'object' || value === null) return false;
  return [Object.prototype, null].includes(Object.getPrototypeOf(value));
}
