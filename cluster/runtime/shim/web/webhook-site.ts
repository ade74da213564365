import { setTimeout as pause } from 'node:timers/promises';
import { handleReview } from './handle-review.ts';
import type { Site } from './site.ts';

/** The fields of an object under review that these webhooks read. */
interface ReviewedObject {
  readonly metadata?: {
    readonly name?: string;
    readonly labels?: Readonly<Record<string, string>>;
  };
  readonly data?: Readonly<Record<string, unknown>>;
  readonly spec?: { readonly containers?: readonly { readonly name: string }[] };
  /** From the options of an `attach` request. */
  readonly stdin?: boolean;
  readonly container?: string;
}

interface AdmissionRequest {
  readonly uid: string;
  readonly name?: string;
  readonly operation: string;
  readonly object: ReviewedObject | null;
  readonly oldObject: ReviewedObject | null;
}

interface Operation {
  readonly op: 'add' | 'replace';
  readonly path: string;
  readonly value: unknown;
}

/** A webhook's decision: a reason to deny, or a patch. An empty decision allows the request. */
interface Decision {
  readonly denial?: string;
  readonly patch?: readonly Operation[];
}

const allow: Decision = {};
const testKey = 'webhook-e2e-test';

/**
 * Creates the webhooks of `agnhost webhook`, by path. They deny marked objects or make small
 * changes. `sidecar` is the image of the container that one of them adds. Upstream: kubernetes
 * test/images/agnhost/webhook.
 */
export function webhookSite(sidecar: string | undefined): Site {
  const webhooks: Readonly<
    Record<string, (review: AdmissionRequest) => Decision | Promise<Decision>>
  > = {
    '/always-allow-delay-5s': () => pause(5000, allow),
    '/always-deny': () => ({ denial: 'this webhook denies all requests' }),
    '/add-label': ({ object }) => ({ patch: addLabel(object) }),
    '/pods': reviewPod,
    '/pods/attach': reviewAttach,
    '/mutating-pods': ({ object }) => ({ patch: addInitContainer(object) }),
    '/mutating-pods-sidecar': () => ({ patch: sidecar ? addSidecar(sidecar) : [] }),
    '/configmaps': ({ object }) =>
      object?.data?.[testKey] === 'webhook-disallow'
        ? { denial: 'the configmap contains unwanted key and value' }
        : allow,
    '/mutating-configmaps': ({ object }) => ({ patch: addStages(object) }),
    '/custom-resource': reviewCustomResource,
    '/mutating-custom-resource': ({ object }) => ({ patch: addStages(object) }),
    '/crd': ({ object }) =>
      object?.metadata?.labels?.[testKey] === 'webhook-disallow'
        ? { denial: 'the crd contains unwanted label' }
        : allow,
  };
  return async (request) => {
    const { pathname } = new URL(request.url ?? '/', 'https://agnhost');
    if (pathname === '/readyz') return { body: 'ok' };
    const webhook = webhooks[pathname];
    if (!webhook) return { status: 404, body: '404 page not found\n' };
    return handleReview(request, async (review: AdmissionRequest) =>
      toAdmissionResponse(await webhook(review)),
    );
  };
}

function toAdmissionResponse({ denial, patch = [] }: Decision): object {
  return {
    allowed: denial === undefined,
    ...(denial !== undefined && { status: { message: denial } }),
    ...(patch.length > 0 && {
      patchType: 'JSONPatch',
      patch: Buffer.from(JSON.stringify(patch)).toString('base64'),
    }),
  };
}

/** With the label value `wait-forever`, the webhook never responds. */
function reviewPod({ object }: AdmissionRequest): Decision | Promise<Decision> {
  const label = object?.metadata?.labels?.[testKey];
  if (label === 'wait-forever') return new Promise(() => {});
  const unwanted = [
    ...(label === 'webhook-disallow' ? ['the pod contains unwanted label; '] : []),
    ...(object?.spec?.containers ?? [])
      .filter(({ name }) => name.includes('webhook-disallow'))
      .map(() => 'the pod contains unwanted container name; '),
  ];
  return unwanted.length > 0 ? { denial: unwanted.join('') } : allow;
}

function reviewAttach({ name, object }: AdmissionRequest): Decision {
  const isTarget =
    name === 'to-be-attached-pod' && object?.stdin && object.container === 'container1';
  return isTarget ? { denial: "attaching to pod 'to-be-attached-pod' is not allowed" } : allow;
}

function reviewCustomResource({ operation, object, oldObject }: AdmissionRequest): Decision {
  const value = (operation === 'DELETE' ? oldObject : object)?.data?.[testKey];
  if (operation !== 'DELETE' && value === 'webhook-disallow')
    return { denial: 'the custom resource contains unwanted data' };
  if (operation === 'DELETE' && value === 'webhook-nondeletable')
    return {
      denial: 'the custom resource cannot be deleted because it contains unwanted key and value',
    };
  return allow;
}

function addLabel(object: ReviewedObject | null): Operation[] {
  const { labels } = object?.metadata ?? {};
  const name = 'added-label';
  const value = 'yes';
  if (!labels) return [{ op: 'add', path: '/metadata/labels', value: { [name]: value } }];
  if (labels[name] === value) return [];
  const op = labels[name] === undefined ? 'add' : 'replace';
  return [{ op, path: `/metadata/labels/${name}`, value }];
}

function addInitContainer(object: ReviewedObject | null): Operation[] {
  if (object?.metadata?.name !== 'webhook-to-be-mutated') return [];
  const added = {
    name: 'webhook-added-init-container',
    image: 'webhook-added-image',
    resources: {},
  };
  return [{ op: 'add', path: '/spec/initContainers', value: [added] }];
}

function addSidecar(image: string): Operation[] {
  const value = { name: 'webhook-added-sidecar', image, resources: {} };
  return [{ op: 'add', path: '/spec/containers/-', value }];
}

/** Each stage requires the previous one, which reveals the order that webhooks ran in. */
function addStages(object: ReviewedObject | null): Operation[] {
  const stages = ['mutation-start', 'mutation-stage-1', 'mutation-stage-2'];
  return stages.slice(1).flatMap((stage, i) => {
    const isDue = object?.data?.[stages[i]!] === 'yes';
    return isDue ? [{ op: 'add', path: `/data/${stage}`, value: 'yes' } as const] : [];
  });
}
