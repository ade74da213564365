import { deployment, makeNamespace, named, podSpec } from './objects.ts';
import type { Step } from './story.ts';

const registration = '/apis/admissionregistration.k8s.io/v1';

/** The requests about webhooks and policies, in a namespace of this name. `clientConfig` says where the webhook of a path is. */
export function webhookStory(space: string, clientConfig: (path: string) => object): Step[] {
  const at = (api: string) => `${api}/namespaces/${space}`;
  const [core, apps] = [at('/api/v1'), at('/apis/apps/v1')];
  const scalers = (version: string) =>
    `${at(`/apis/autoscaling/${version}`)}/horizontalpodautoscalers`;
  const widgets = (version: string) => `${at(`/apis/${space}.example.com/${version}`)}/widgets`;
  const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': space } };
  const hook = (path: string, rules: object[], more: object = {}) => ({
    name: `${path.replaceAll('/', '-')}.example.com`,
    clientConfig: clientConfig(`/${path}`),
    ...{ rules, namespaceSelector, sideEffects: 'None', admissionReviewVersions: ['v1'], ...more },
  });
  /** A webhook for the Secrets that have the label `ask` with this value. */
  const onDemand = (path: string, ask: string, more: object = {}) =>
    hook(path, [rule(['secrets'])], { objectSelector: { matchLabels: { ask } }, ...more });
  const ask = (title: string, label: string): Step => ({
    title,
    request: `POST ${core}/secrets`,
    body: { metadata: { name: label, labels: { ask: label } } },
    shows: ['metadata.labels'],
  });
  const seen = [
    rule(['configmaps', 'deployments', 'deployments/status', 'replicasets/scale', 'bindings']),
    rule(['pods/eviction', 'pods/binding', 'pods/ephemeralcontainers', 'serviceaccounts/token']),
    rule(['pods'], ['UPDATE', 'DELETE']),
    rule(['namespaces'], ['UPDATE']),
    { ...rule(['widgets', 'widgets/scale']), apiVersions: ['v2'] },
  ];
  const inV1 = [{ ...rule(['horizontalpodautoscalers']), apiVersions: ['v1'] }];
  const beta = { admissionReviewVersions: ['v9', 'v1beta1', 'v1'] };
  const mutating = [
    hook('allow/mutating', seen),
    hook('three', [rule(['replicasets/scale'])]),
    hook('half', inV1),
    onDemand('label', 'label'),
    onDemand('untyped', 'untyped'),
    onDemand('typeonly', 'typeonly'),
    onDemand('untyped/beta', 'beta', beta),
  ];
  const validating = [
    hook('allow/validating', seen),
    hook('allow/exact', inV1, { matchPolicy: 'Exact' }),
    ...['bare', 'empty', 'mute', 'otheruid'].map((each) => onDemand(each, each)),
    onDemand('bare/beta', 'beta', beta),
    onDemand('label/validating', 'patching'),
    onDemand('deny', 'both'),
    onDemand('warn', 'both'),
  ];
  const policy = (name: string, resourceRule: object, expression: string): Step[] => [
    {
      request: `POST ${registration}/validatingadmissionpolicies`,
      body: named(`${space}-${name}`, {
        spec: {
          matchConstraints: { namespaceSelector, resourceRules: [resourceRule] },
          validations: [{ expression }],
        },
      }),
    },
    {
      request: `POST ${registration}/validatingadmissionpolicybindings`,
      body: named(`${space}-${name}`, {
        spec: { policyName: `${space}-${name}`, validationActions: ['Deny'] },
      }),
    },
  ];
  const pod = (name: string) => ({
    request: `POST ${core}/pods`,
    body: named(name, { spec: podSpec() }),
  });
  const binding = (name: string) => named(name, { target: { kind: 'Node', name: 'far' } });
  const eviction = (name: string) => named(name, { apiVersion: 'policy/v1', kind: 'Eviction' });
  const step = (title: string, request: string, body?: object, ...shows: string[]): Step => ({
    ...{ title, request, shows },
    ...(body && { body }),
  });
  const size = (replicas: number) => ({ spec: { replicas } });
  const scaler = (name: string, maxReplicas = 2) =>
    named(name, {
      spec: { maxReplicas, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name } },
    });
  const { spec: workload } = deployment('set') as { spec: object };
  const set = named('set', { spec: { ...workload, paused: undefined } });
  const debug = { spec: { ephemeralContainers: [{ name: 'debug', image: 'busybox' }] } };
  const widget = named('one', {
    apiVersion: `${space}.example.com/v1`,
    kind: 'Widget',
    ...size(1),
  });
  return [
    ...makeNamespace(space),
    {
      request: 'POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions',
      body: define(space),
    },
    ...['evicted', 'kept', 'bound', 'posted'].map(pod),
    { request: `POST ${apps}/deployments`, body: deployment('web') },
    { request: `POST ${apps}/replicasets`, body: set },
    ...policy('size', rule(['deployments/scale']), 'object.spec.replicas < 5'),
    ...policy('stay', rule(['pods/eviction']), "request.name != 'kept'"),
    ...policy(
      'version',
      inV1[0]!,
      "object.apiVersion == 'autoscaling/v1' && object.spec.maxReplicas < 5",
    ),
    ...policy('options', rule(['secrets'], ['DELETE']), '!has(request.options.gracePeriodSeconds)'),
    {
      request: `POST ${registration}/mutatingwebhookconfigurations`,
      body: named(space, { webhooks: mutating }),
    },
    {
      request: `POST ${registration}/validatingwebhookconfigurations`,
      body: named(space, { webhooks: validating }),
      settles: 4,
    },
    step('create', `POST ${core}/configmaps?fieldManager=me&fieldValidation=Strict`, named('one')),
    step('generated name', `POST ${core}/configmaps`, { metadata: { generateName: 'drawn-' } }),
    step('name and generateName', `POST ${core}/configmaps`, {
      metadata: { name: 'own', generateName: 'drawn-' },
    }),
    step('dry run', `POST ${core}/configmaps?dryRun=All`, named('dry')),
    step('patch', `PATCH ${core}/configmaps/one?fieldManager=me`, { data: { a: 'b' } }),
    step('delete', `DELETE ${core}/configmaps/one`, { propagationPolicy: 'Background' }),
    step('namespace', `PATCH ${core}`, { metadata: { labels: { a: 'b' } } }),
    step('scale is no update of the Deployment', `PATCH ${apps}/deployments/web/scale`, size(2)),
    step('scale against a policy', `PATCH ${apps}/deployments/web/scale`, size(5)),
    step('status', `PATCH ${apps}/deployments/web/status`, { status: { replicas: 7 } }),
    step(
      'scale that a webhook changes',
      `PATCH ${apps}/replicasets/set/scale`,
      size(2),
      'spec.replicas',
    ),
    step('eviction', `POST ${core}/pods/evicted/eviction`, eviction('evicted')),
    step('eviction against a policy', `POST ${core}/pods/kept/eviction`, eviction('kept')),
    step('ephemeral container', `PATCH ${core}/pods/kept/ephemeralcontainers`, debug),
    step('binding', `POST ${core}/pods/bound/binding`, binding('bound')),
    step('bindings', `POST ${core}/bindings`, binding('posted')),
    step('token', `POST ${core}/serviceaccounts/default/token`, { spec: {} }),
    step('equivalent version', `POST ${scalers('v2')}`, scaler('two'), 'spec.metrics'),
    step(
      'exact version',
      `POST ${scalers('v1')}`,
      scaler('one'),
      'spec.targetCPUUtilizationPercentage',
    ),
    step('equivalent version against a policy', `POST ${scalers('v2')}`, scaler('large', 5)),
    step('equivalent custom version', `POST ${widgets('v1')}`, widget, 'apiVersion'),
    step('custom scale', `PATCH ${widgets('v1')}/one/scale`, size(2), 'spec.replicas'),
    ask('a patch', 'label'),
    step('a patch for a deletion', `DELETE ${core}/secrets/label`),
    ask('a patch without a type', 'untyped'),
    ask('a type without a patch', 'typeonly'),
    ask('a patch of a validating webhook', 'patching'),
    ask('an answer without apiVersion and kind', 'bare'),
    ask('an answer without a response', 'empty'),
    ask('an answer with another uid', 'otheruid'),
    ask('a refusal without a reason', 'mute'),
    ask('v1beta1 is lenient', 'beta'),
    ask('all are asked although one refuses', 'both'),
    ask('no webhook', 'none'),
    step('options against a policy', `DELETE ${core}/secrets/none`, { gracePeriodSeconds: 1 }),
    ...['mutating', 'validating'].map((each) => ({
      request: `DELETE ${registration}/${each}webhookconfigurations/${space}`,
    })),
  ];
}

function rule(resources: string[], operations = ['*']) {
  return { operations, apiGroups: ['*'], apiVersions: ['*'], resources };
}

function define(space: string): object {
  const group = `${space}.example.com`;
  const scale = { specReplicasPath: '.spec.replicas', statusReplicasPath: '.status.replicas' };
  const openAPIV3Schema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
  const versions = ['v1', 'v2'].map((name) => ({
    ...{ name, served: true, storage: name === 'v1' },
    ...{ schema: { openAPIV3Schema }, subresources: { scale } },
  }));
  const names = { plural: 'widgets', kind: 'Widget' };
  return named(`widgets.${group}`, { spec: { group, scope: 'Namespaced', names, versions } });
}
