import { badRequest, type KubernetesObject } from 'course/kit';

/** Gives a field of an object as a text, as field selectors compare it. */
type ReadField = (object: KubernetesObject) => string;

type ReadFields = Readonly<Record<string, ReadField>>;

const metadata = makeReaders('metadata.name', 'metadata.namespace');
const readComponent = makeReader('source.component');
const readReporter = makeReader('reportingComponent');

/**
 * By which fields objects can be selected, besides their name and namespace.
 * Upstream: kubernetes pkg/apis/<group>/v1/conversion.go for what is accepted, and by the GetAttrs of each
 * pkg/registry/<group>/<resource>/strategy.go for what is compared.
 */
const fieldsOf: Readonly<Record<string, ReadFields>> = {
  pods: {
    ...metadata,
    ...makeReaders('spec.nodeName', 'spec.restartPolicy', 'spec.schedulerName'),
    ...makeReaders('spec.serviceAccountName', 'status.phase', 'status.podIP'),
    ...makeReaders('status.nominatedNodeName'),
    'spec.hostNetwork': makeReader('spec.hostNetwork', 'false'),
    'spec.host': makeReader('spec.nodeName'),
    // Accepted, but upstream forgets to fill it.
    'status.podIPs': () => '',
  },
  events: {
    ...metadata,
    ...makeReaders('involvedObject.kind', 'involvedObject.namespace', 'involvedObject.name'),
    ...makeReaders('involvedObject.uid', 'involvedObject.apiVersion'),
    ...makeReaders('involvedObject.resourceVersion', 'involvedObject.fieldPath'),
    ...makeReaders('reason', 'reportingComponent', 'type'),
    source: (event) => readComponent(event) || readReporter(event),
  },
  nodes: {
    ...makeReaders('metadata.name'),
    'spec.unschedulable': makeReader('spec.unschedulable', 'false'),
  },
  namespaces: makeReaders('metadata.name', 'status.phase'),
  secrets: { ...metadata, ...makeReaders('type') },
  services: { ...metadata, ...makeReaders('spec.clusterIP', 'spec.type') },
  replicationcontrollers: { ...metadata, 'status.replicas': makeReader('status.replicas', '0') },
  jobs: { ...metadata, 'status.successful': makeReader('status.succeeded', '0') },
  certificatesigningrequests: makeReaders('metadata.name', 'spec.signerName'),
};

/**
 * How to read a field of a resource's objects. `more` are those by which a definition wants its objects to be selected. Throws
 * ApiError 400 for any other one.
 */
export function findSelectableField(
  resource: string,
  field: string,
  more: readonly string[] = [],
): ReadField {
  if (more.includes(field)) return makeReader(field);
  const own = Object.hasOwn(fieldsOf, resource) ? fieldsOf[resource] : undefined;
  const fields = own ?? metadata;
  if (Object.hasOwn(fields, field)) return fields[field]!;
  const name = JSON.stringify(field);
  if (!own) {
    const known = ['metadata.name', 'metadata.namespace', ...more].map((each) => `"${each}"`);
    throw badRequest(`${name} is not a known field selector: only ${known.join(', ')}`);
  }
  if (resource === 'jobs') throw badRequest(`field label ${name} not supported for Job`);
  throw badRequest(`field label not supported: ${field}`);
}

function makeReaders(...paths: string[]): ReadFields {
  return Object.fromEntries(paths.map((path) => [path, makeReader(path)]));
}

/** A missing field is compared as `absent`. */
function makeReader(path: string, absent = ''): ReadField {
  const names = path.split('.');
  return (object) => {
    const value = names.reduce<unknown>(
      (at, name) => (at as Record<string, unknown> | null | undefined)?.[name],
      object,
    );
    return String(value ?? absent);
  };
}
