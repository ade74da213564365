import { badRequest, type KubernetesObject } from 'course/kit';

/** Returns an object's field as the string that field selectors compare against. */
type FieldReader = (object: KubernetesObject) => string;

type FieldReaders = Readonly<Record<string, FieldReader>>;

const metadata = createReaders('metadata.name', 'metadata.namespace');
const readComponent = createReader('source.component');
const readReporter = createReader('reportingComponent');

/**
 * The fields that can be selected on, for resources that differ from the default of name and
 * namespace.
 * Upstream: kubernetes pkg/apis/<group>/v1/conversion.go for the accepted fields, and GetAttrs in
 * each pkg/registry/<group>/<resource>/strategy.go for their values.
 */
const selectableFields: Readonly<Record<string, FieldReaders>> = {
  pods: {
    ...metadata,
    ...createReaders('spec.nodeName', 'spec.restartPolicy', 'spec.schedulerName'),
    ...createReaders('spec.serviceAccountName', 'status.phase', 'status.podIP'),
    ...createReaders('status.nominatedNodeName'),
    'spec.hostNetwork': createReader('spec.hostNetwork', 'false'),
    'spec.host': createReader('spec.nodeName'),
    // Accepted, but upstream never fills it in.
    'status.podIPs': () => '',
  },
  events: {
    ...metadata,
    ...createReaders('involvedObject.kind', 'involvedObject.namespace', 'involvedObject.name'),
    ...createReaders('involvedObject.uid', 'involvedObject.apiVersion'),
    ...createReaders('involvedObject.resourceVersion', 'involvedObject.fieldPath'),
    ...createReaders('reason', 'reportingComponent', 'type'),
    source: (event) => readComponent(event) || readReporter(event),
  },
  nodes: {
    ...createReaders('metadata.name'),
    'spec.unschedulable': createReader('spec.unschedulable', 'false'),
  },
  namespaces: createReaders('metadata.name', 'status.phase'),
  secrets: { ...metadata, ...createReaders('type') },
  services: { ...metadata, ...createReaders('spec.clusterIP', 'spec.type') },
  replicationcontrollers: { ...metadata, 'status.replicas': createReader('status.replicas', '0') },
  jobs: { ...metadata, 'status.successful': createReader('status.succeeded', '0') },
  certificatesigningrequests: createReaders('metadata.name', 'spec.signerName'),
  resourceslices: createReaders('metadata.name', 'spec.nodeName', 'spec.driver'),
};

/**
 * Returns the reader for a selectable field. `extraFields` are a CRD's selectable fields. Throws
 * ApiError 400 if the field isn't selectable.
 */
export function findSelectableField(
  resource: string,
  field: string,
  extraFields: readonly string[] = [],
): FieldReader {
  if (extraFields.includes(field)) return createReader(field);
  const resourceFields = Object.hasOwn(selectableFields, resource)
    ? selectableFields[resource]
    : undefined;
  const fields = resourceFields ?? metadata;
  if (Object.hasOwn(fields, field)) return fields[field]!;
  const name = JSON.stringify(field);
  if (!resourceFields) {
    const supported = ['metadata.name', 'metadata.namespace', ...extraFields].map(
      (each) => `"${each}"`,
    );
    throw badRequest(`${name} is not a known field selector: only ${supported.join(', ')}`);
  }
  if (resource === 'jobs') throw badRequest(`field label ${name} not supported for Job`);
  if (resource === 'resourceslices')
    throw badRequest(
      `field label not supported for resource.k8s.io/v1, Kind=ResourceSlice: ${field}`,
    );
  throw badRequest(`field label not supported: ${field}`);
}

function createReaders(...paths: string[]): FieldReaders {
  return Object.fromEntries(paths.map((path) => [path, createReader(path)]));
}

/** Creates a reader for a dotted path. A missing field reads as `fallback`. */
function createReader(path: string, fallback = ''): FieldReader {
  const names = path.split('.');
  return (object) => {
    const value = names.reduce<unknown>(
      (parent, name) => (parent as Record<string, unknown> | null | undefined)?.[name],
      object,
    );
    return String(value ?? fallback);
  };
}
