import { setTimeout as pause } from 'node:timers/promises';
import { answerReview } from './answer-review.ts';
import type { Site } from './site.ts';

/** What is known of an object that somebody wants to write. */
interface Reviewed {
  readonly metadata?: {
    readonly name?: string;
    readonly labels?: Readonly<Record<string, string>>;
  };
  readonly data?: Readonly<Record<string, unknown>>;
  readonly spec?: { readonly containers?: readonly { readonly name: string }[] };
  /** Of the options of an `attach`. */
  readonly stdin?: boolean;
  readonly container?: string;
}

interface Asked {
  readonly uid: string;
  readonly name?: string;
  readonly operation: string;
  readonly object: Reviewed | null;
  readonly oldObject: Reviewed | null;
}

interface Operation {
  readonly op: 'add' | 'replace';
  readonly path: string;
  readonly value: unknown;
}

/** What a webhook says: why it refuses, or how it wants the object. Nothing: it agrees. */
interface Opinion {
  readonly refusal?: string;
  readonly patch?: readonly Operation[];
}

const fine: Opinion = {};
const mark = 'webhook-e2e-test';

/**
 * The webhooks of `agnhost webhook`, by their paths: they refuse what is marked, or add a little. `sidecar` is the image of the
 * container that one of them adds. Upstream: kubernetes test/images/agnhost/webhook.
 */
export function webhookSite(sidecar: string | undefined): Site {
  const opinions: Readonly<Record<string, (asked: Asked) => Opinion | Promise<Opinion>>> = {
    '/always-allow-delay-5s': () => pause(5000, fine),
    '/always-deny': () => ({ refusal: 'this webhook denies all requests' }),
    '/add-label': ({ object }) => ({ patch: addLabel(object) }),
    '/pods': judgePod,
    '/pods/attach': judgeAttachment,
    '/mutating-pods': ({ object }) => ({ patch: addInitContainer(object) }),
    '/mutating-pods-sidecar': () => ({ patch: sidecar ? addSidecar(sidecar) : [] }),
    '/configmaps': ({ object }) =>
      object?.data?.[mark] === 'webhook-disallow'
        ? { refusal: 'the configmap contains unwanted key and value' }
        : fine,
    '/mutating-configmaps': ({ object }) => ({ patch: addStages(object) }),
    '/custom-resource': judgeCustom,
    '/mutating-custom-resource': ({ object }) => ({ patch: addStages(object) }),
    '/crd': ({ object }) =>
      object?.metadata?.labels?.[mark] === 'webhook-disallow'
        ? { refusal: 'the crd contains unwanted label' }
        : fine,
  };
  return async (request) => {
    const { pathname } = new URL(request.url ?? '/', 'https://agnhost');
    if (pathname === '/readyz') return { body: 'ok' };
    const judge = opinions[pathname];
    if (!judge) return { status: 404, body: '404 page not found\n' };
    return answerReview(request, async (asked: Asked) => tellOpinion(await judge(asked)));
  };
}

function tellOpinion({ refusal, patch = [] }: Opinion): object {
  return {
    allowed: refusal === undefined,
    ...(refusal !== undefined && { status: { message: refusal } }),
    ...(patch.length > 0 && {
      patchType: 'JSONPatch',
      patch: Buffer.from(JSON.stringify(patch)).toString('base64'),
    }),
  };
}

/** The label `wait-forever` means it: nobody hears from the webhook again. */
function judgePod({ object }: Asked): Opinion | Promise<Opinion> {
  const label = object?.metadata?.labels?.[mark];
  if (label === 'wait-forever') return new Promise(() => {});
  const unwanted = [
    ...(label === 'webhook-disallow' ? ['the pod contains unwanted label; '] : []),
    ...(object?.spec?.containers ?? [])
      .filter(({ name }) => name.includes('webhook-disallow'))
      .map(() => 'the pod contains unwanted container name; '),
  ];
  return unwanted.length > 0 ? { refusal: unwanted.join('') } : fine;
}

function judgeAttachment({ name, object }: Asked): Opinion {
  const isMeant =
    name === 'to-be-attached-pod' && object?.stdin && object.container === 'container1';
  return isMeant ? { refusal: "attaching to pod 'to-be-attached-pod' is not allowed" } : fine;
}

function judgeCustom({ operation, object, oldObject }: Asked): Opinion {
  const value = (operation === 'DELETE' ? oldObject : object)?.data?.[mark];
  if (operation !== 'DELETE' && value === 'webhook-disallow')
    return { refusal: 'the custom resource contains unwanted data' };
  if (operation === 'DELETE' && value === 'webhook-nondeletable')
    return {
      refusal: 'the custom resource cannot be deleted because it contains unwanted key and value',
    };
  return fine;
}

function addLabel(object: Reviewed | null): Operation[] {
  const { labels } = object?.metadata ?? {};
  const [name, value] = ['added-label', 'yes'];
  if (!labels) return [{ op: 'add', path: '/metadata/labels', value: { [name]: value } }];
  if (labels[name] === value) return [];
  const op = labels[name] === undefined ? 'add' : 'replace';
  return [{ op, path: `/metadata/labels/${name}`, value }];
}

function addInitContainer(object: Reviewed | null): Operation[] {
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

/** Each stage needs the one before, so the order of webhooks shows. */
function addStages(object: Reviewed | null): Operation[] {
  const stages = ['mutation-start', 'mutation-stage-1', 'mutation-stage-2'];
  return stages.slice(1).flatMap((stage, i) => {
    const isDue = object?.data?.[stages[i]!] === 'yes';
    return isDue ? [{ op: 'add', path: `/data/${stage}`, value: 'yes' } as const] : [];
  });
}
