/**
 * A Kubernetes object flattened for display: a title such as `Pod shop/web`, and the contents of
 * `metadata` and `spec`.
 */
export interface FlatApiObject {
  readonly title: string;
  readonly fields: readonly Field[];
}

export type Field = readonly [key: string, value: unknown];
type Fields = Readonly<Record<string, unknown>>;

/** Hints for recognizing a kind, because most objects in suites have no `kind` field. */
interface KindHints {
  /** Fields that only this kind has. */
  readonly uniqueFields: readonly string[];
  /** Matches the names of fields and parameters that hold such objects. */
  readonly holderPattern?: RegExp;
  /**
   * True if `status` can be flattened too, because its fields can't be confused with those of
   * `spec`.
   */
  readonly flattenStatus?: boolean;
  /** A required array that is omitted when it is empty. */
  readonly omitIfEmpty?: string;
}

const kinds: ReadonlyMap<string, KindHints> = new Map(
  Object.entries({
    Pod: {
      uniqueFields: ['containers', 'containerStatuses', 'podIP', 'podIPs'],
      holderPattern: /^(pod|victim)s?$/,
      flattenStatus: true,
      omitIfEmpty: 'containers',
    },
    Node: {
      uniqueFields: ['allocatable', 'taints', 'unschedulable'],
      holderPattern: /^nodes?$/,
      flattenStatus: true,
    },
    Service: {
      uniqueFields: ['clusterIP', 'clusterIPs', 'externalName'],
      holderPattern: /^services?$/,
    },
    EndpointSlice: { uniqueFields: ['addressType', 'endpoints'], holderPattern: /^slices?$/ },
    Ingress: {
      uniqueFields: ['ingressClassName', 'defaultBackend'],
      holderPattern: /^ingress(es)?$/,
    },
    IngressClass: { uniqueFields: ['controller'] },
    Deployment: { uniqueFields: ['strategy'], holderPattern: /^deployments?$/ },
    ReplicaSet: { uniqueFields: [], holderPattern: /^replicaSets?$/ },
    StatefulSet: { uniqueFields: ['serviceName'] },
    PodDisruptionBudget: {
      uniqueFields: ['disruptionsAllowed'],
      holderPattern: /^budgets?$/,
      flattenStatus: true,
    },
    Lease: { uniqueFields: ['renewTime', 'holderIdentity'], holderPattern: /^leases?$/ },
  }),
);

/**
 * Flattens an API object. `holder` is the name of the field or parameter that holds it. Returns
 * undefined for other values, and when the nesting matters: in a patch, which has neither a name
 * nor a kind, or when two sections have a field with the same name.
 */
export function flattenApiObject(value: object, holder: string): FlatApiObject | undefined {
  const { kind: declaredKind, metadata = {}, spec = {}, status = {}, ...rest } = value as Fields;
  if (!isPlainObject(metadata) || !isPlainObject(spec) || !isPlainObject(status)) return undefined;
  const { name, namespace, ...otherMetadata } = metadata;
  const nestedKeys = [metadata, spec, status].flatMap(Object.keys);
  if (nestedKeys.length === 0 || ![declaredKind, name, namespace].every(isPlainName))
    return undefined;
  const kind =
    (declaredKind as string | undefined) ??
    inferKind([...nestedKeys, ...Object.keys(rest)], holder);
  if (name === undefined && (kind === undefined || namespace !== undefined)) return undefined;
  const { flattenStatus, omitIfEmpty } = kinds.get(kind ?? '') ?? {};
  const statusFields = flattenStatus || !('status' in value) ? status : { status };
  const fields = [otherMetadata, spec, rest, statusFields]
    .flatMap(Object.entries)
    .filter(([key, item]) => !(key === omitIfEmpty && Array.isArray(item) && item.length === 0));
  if (new Set(fields.map(([key]) => key)).size < fields.length) return undefined;
  const key = [namespace, name].filter(Boolean).join('/');
  return { title: `${kind ?? 'object'} ${key}`.trimEnd(), fields };
}

/** Infers an object's kind from its field names, or else from the name of its holder. */
export function inferKind(keys: readonly string[], holder: string): string | undefined {
  const byField = [...kinds].find(([, { uniqueFields }]) =>
    uniqueFields.some((field) => keys.includes(field)),
  );
  return (byField ?? [...kinds].find(([, { holderPattern }]) => holderPattern?.test(holder)))?.[0];
}

/** Returns true for undefined, or for a string that needs no quotes. */
function isPlainName(value: unknown): boolean {
  return value === undefined || (typeof value === 'string' && /^\w[\w.:-]{0,62}$/.test(value));
}

export function isPlainObject(value: unknown): value is Fields {
  if (typeof value !== 'object' || value === null) return false;
  return [Object.prototype, null].includes(Object.getPrototypeOf(value));
}
