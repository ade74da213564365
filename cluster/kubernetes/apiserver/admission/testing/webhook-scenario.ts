import { deployment, named, namespaceSteps, podSpec } from './objects.ts';
import type { Step } from './run-scenario.ts';

const registration = '/apis/admissionregistration.k8s.io/v1';

/**
 * Returns the requests that exercise webhooks and policies in a namespace. The steps have no
 * assertions: `runScenario` collects the responses by title, for comparison with a real
 * apiserver's.
 * `clientConfig` returns the config that reaches the fake webhook at a path. The path's first
 * segment selects its behavior: `allow`, `deny` or `warn`; `mute` denies without a reason; `label`,
 * `three` (replicas) and `half` (CPU target) return patches; and the rest return malformed
 * responses.
 */
export function webhookScenario(namespace: string, clientConfig: (path: string) => object): Step[] {
  const namespacedUrl = (api: string) => `${api}/namespaces/${namespace}`;
  const core = namespacedUrl('/api/v1');
  const apps = namespacedUrl('/apis/apps/v1');
  const autoscalersUrl = (version: string) =>
    `${namespacedUrl(`/apis/autoscaling/${version}`)}/horizontalpodautoscalers`;
  const widgetsUrl = (version: string) =>
    `${namespacedUrl(`/apis/${namespace}.example.com/${version}`)}/widgets`;
  const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': namespace } };
  const hook = (path: string, rules: object[], fields: object = {}) => ({
    name: `${path.replaceAll('/', '-')}.example.com`,
    clientConfig: clientConfig(`/${path}`),
    ...{
      rules,
      namespaceSelector,
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
      ...fields,
    },
  });
  /** Builds a webhook that only matches Secrets whose `ask` label has this value. */
  const labeledHook = (path: string, labelValue: string, fields: object = {}) =>
    hook(path, [rule(['secrets'])], {
      objectSelector: { matchLabels: { ask: labelValue } },
      ...fields,
    });
  const createSecret = (title: string, label: string): Step => ({
    title,
    request: `POST ${core}/secrets`,
    body: { metadata: { name: label, labels: { ask: label } } },
    comparedFields: ['metadata.labels'],
  });
  const observedRules = [
    rule(['configmaps', 'deployments', 'deployments/status', 'replicasets/scale', 'bindings']),
    rule(['pods/eviction', 'pods/binding', 'pods/ephemeralcontainers', 'serviceaccounts/token']),
    rule(['pods'], ['UPDATE', 'DELETE']),
    rule(['namespaces'], ['UPDATE']),
    { ...rule(['widgets', 'widgets/scale']), apiVersions: ['v2'] },
  ];
  const autoscalerV1Rules = [{ ...rule(['horizontalpodautoscalers']), apiVersions: ['v1'] }];
  const beta = { admissionReviewVersions: ['v9', 'v1beta1', 'v1'] };
  const mutating = [
    hook('allow/mutating', observedRules),
    hook('three', [rule(['replicasets/scale'])]),
    hook('half', autoscalerV1Rules),
    labeledHook('label', 'label'),
    labeledHook('untyped', 'untyped'),
    labeledHook('typeonly', 'typeonly'),
    labeledHook('untyped/beta', 'beta', beta),
  ];
  const validating = [
    hook('allow/validating', observedRules),
    hook('allow/exact', autoscalerV1Rules, { matchPolicy: 'Exact' }),
    ...['bare', 'empty', 'mute', 'otheruid'].map((each) => labeledHook(each, each)),
    labeledHook('bare/beta', 'beta', beta),
    labeledHook('label/validating', 'patching'),
    labeledHook('deny', 'both'),
    labeledHook('warn', 'both'),
  ];
  const policy = (name: string, resourceRule: object, expression: string): Step[] => [
    {
      request: `POST ${registration}/validatingadmissionpolicies`,
      body: named(`${namespace}-${name}`, {
        spec: {
          matchConstraints: { namespaceSelector, resourceRules: [resourceRule] },
          validations: [{ expression }],
        },
      }),
    },
    {
      request: `POST ${registration}/validatingadmissionpolicybindings`,
      body: named(`${namespace}-${name}`, {
        spec: { policyName: `${namespace}-${name}`, validationActions: ['Deny'] },
      }),
    },
  ];
  const pod = (name: string) => ({
    request: `POST ${core}/pods`,
    body: named(name, { spec: podSpec() }),
  });
  const binding = (name: string) => named(name, { target: { kind: 'Node', name: 'far' } });
  const eviction = (name: string) => named(name, { apiVersion: 'policy/v1', kind: 'Eviction' });
  const step = (
    title: string,
    request: string,
    body?: object,
    ...comparedFields: string[]
  ): Step => ({
    ...{ title, request, comparedFields },
    ...(body && { body }),
  });
  const withReplicas = (replicas: number) => ({ spec: { replicas } });
  const autoscaler = (name: string, maxReplicas = 2) =>
    named(name, {
      spec: { maxReplicas, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name } },
    });
  const { spec: workload } = deployment('set') as { spec: object };
  const replicaSet = named('set', { spec: { ...workload, paused: undefined } });
  const debug = { spec: { ephemeralContainers: [{ name: 'debug', image: 'busybox' }] } };
  const widget = named('one', {
    apiVersion: `${namespace}.example.com/v1`,
    kind: 'Widget',
    ...withReplicas(1),
  });
  return [
    ...namespaceSteps(namespace),
    {
      request: 'POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions',
      body: widgetCrd(namespace),
    },
    ...['evicted', 'kept', 'bound', 'posted'].map(pod),
    { request: `POST ${apps}/deployments`, body: deployment('web') },
    { request: `POST ${apps}/replicasets`, body: replicaSet },
    ...policy('size', rule(['deployments/scale']), 'object.spec.replicas < 5'),
    ...policy('stay', rule(['pods/eviction']), "request.name != 'kept'"),
    ...policy(
      'version',
      autoscalerV1Rules[0]!,
      "object.apiVersion == 'autoscaling/v1' && object.spec.maxReplicas < 5",
    ),
    ...policy('options', rule(['secrets'], ['DELETE']), '!has(request.options.gracePeriodSeconds)'),
    {
      request: `POST ${registration}/mutatingwebhookconfigurations`,
      body: named(namespace, { webhooks: mutating }),
    },
    {
      request: `POST ${registration}/validatingwebhookconfigurations`,
      body: named(namespace, { webhooks: validating }),
      waitSeconds: 4,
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
    step(
      'scale is no update of the Deployment',
      `PATCH ${apps}/deployments/web/scale`,
      withReplicas(2),
    ),
    step('scale against a policy', `PATCH ${apps}/deployments/web/scale`, withReplicas(5)),
    step('status', `PATCH ${apps}/deployments/web/status`, { status: { replicas: 7 } }),
    step(
      'scale that a webhook changes',
      `PATCH ${apps}/replicasets/set/scale`,
      withReplicas(2),
      'spec.replicas',
    ),
    step('eviction', `POST ${core}/pods/evicted/eviction`, eviction('evicted')),
    step('eviction against a policy', `POST ${core}/pods/kept/eviction`, eviction('kept')),
    step('ephemeral container', `PATCH ${core}/pods/kept/ephemeralcontainers`, debug),
    step('binding', `POST ${core}/pods/bound/binding`, binding('bound')),
    step('bindings', `POST ${core}/bindings`, binding('posted')),
    step('token', `POST ${core}/serviceaccounts/default/token`, { spec: {} }),
    step('equivalent version', `POST ${autoscalersUrl('v2')}`, autoscaler('two'), 'spec.metrics'),
    step(
      'exact version',
      `POST ${autoscalersUrl('v1')}`,
      autoscaler('one'),
      'spec.targetCPUUtilizationPercentage',
    ),
    step(
      'equivalent version against a policy',
      `POST ${autoscalersUrl('v2')}`,
      autoscaler('large', 5),
    ),
    step('equivalent custom version', `POST ${widgetsUrl('v1')}`, widget, 'apiVersion'),
    step('custom scale', `PATCH ${widgetsUrl('v1')}/one/scale`, withReplicas(2), 'spec.replicas'),
    createSecret('a patch', 'label'),
    step('a patch for a deletion', `DELETE ${core}/secrets/label`),
    createSecret('a patch without a type', 'untyped'),
    createSecret('a type without a patch', 'typeonly'),
    createSecret('a patch of a validating webhook', 'patching'),
    createSecret('an answer without apiVersion and kind', 'bare'),
    createSecret('an answer without a response', 'empty'),
    createSecret('an answer with another uid', 'otheruid'),
    createSecret('a refusal without a reason', 'mute'),
    createSecret('v1beta1 is lenient', 'beta'),
    createSecret('all are asked although one refuses', 'both'),
    createSecret('no webhook', 'none'),
    step('options against a policy', `DELETE ${core}/secrets/none`, { gracePeriodSeconds: 1 }),
    ...['mutating', 'validating'].map((each) => ({
      request: `DELETE ${registration}/${each}webhookconfigurations/${namespace}`,
    })),
  ];
}

function rule(resources: string[], operations = ['*']) {
  return { operations, apiGroups: ['*'], apiVersions: ['*'], resources };
}

function widgetCrd(namespace: string): object {
  const group = `${namespace}.example.com`;
  const scale = { specReplicasPath: '.spec.replicas', statusReplicasPath: '.status.replicas' };
  const openAPIV3Schema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
  const versions = ['v1', 'v2'].map((name) => ({
    ...{ name, served: true, storage: name === 'v1' },
    ...{ schema: { openAPIV3Schema }, subresources: { scale } },
  }));
  const names = { plural: 'widgets', kind: 'Widget' };
  return named(`widgets.${group}`, { spec: { group, scope: 'Namespaced', names, versions } });
}
