import { type KubernetesObject, type Pod, SelectorSyntaxError } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { fallbackLabelSelectors } from './fallback-label-selectors.ts';
import { createObjectMatcher } from './object-matcher.ts';

const pods: Pod[] = [
  { metadata: { name: 'a', namespace: 'default', labels: { app: 'web', tier: 'x' } } },
  {
    metadata: { name: 'b', namespace: 'other', labels: { app: 'db' } },
    spec: { containers: [], nodeName: 'n1', hostNetwork: true },
    status: { phase: 'Running', podIP: '10.0.0.1', podIPs: [{ ip: '10.0.0.1' }] },
  },
  { metadata: { name: 'c', namespace: 'default' } },
];

/** Returns the names of the matching Pods. */
function selectPodNames(labelSelector = '', fieldSelector = ''): string {
  const matches = createObjectMatcher('pods', fallbackLabelSelectors);
  const selected = pods.filter((pod) => matches(pod, { labelSelector, fieldSelector }));
  return selected.map(({ metadata }) => metadata?.name).join(' ');
}

const matchesFields = (resource: string, object: object, fieldSelector: string) =>
  createObjectMatcher(resource, fallbackLabelSelectors)(object as KubernetesObject, {
    fieldSelector,
  });

describe('label selectors', () => {
  it.each([
    ['', 'a b c'],
    [' ', 'a b c'],
    ['app=web', 'a'],
    ['app == db', 'b'],
    ['app!=web', 'b c'],
    ['app', 'a b'],
    ['! tier', 'b c'],
    ['app in (web, db),tier', 'a'],
    ['app in(web,db),tier=x', 'a'],
    ['app notin (web),!tier', 'b c'],
    ['app=', ''],
    ['constructor', ''],
  ])('"%s" selects the Pods "%s"', (selector, expected) => {
    expect(selectPodNames(selector)).toBe(expected);
  });

  it.each(['=x', 'a,,b', 'a,', 'a in (b', 'a b', '!a=b'])('rejects "%s"', (selector) => {
    expect(() => selectPodNames(selector)).toThrow(
      expect.objectContaining({
        code: 400,
        message: expect.stringMatching(/^unable to parse requirement: found /),
      }),
    );
  });

  it('uses the injected parser, once per selector string', () => {
    const parsed: string[] = [];
    const matches = createObjectMatcher('pods', {
      parseSelector(text) {
        parsed.push(text);
        return [{ key: text, operator: 'exists', values: [] }];
      },
      matches: ([requirement], labels) => requirement!.key in (labels ?? {}),
    });
    const selected = pods.filter((pod) => matches(pod, { labelSelector: 'app' }));
    expect([selected.length, parsed]).toEqual([2, ['app']]);
  });

  it('turns syntax errors into a 400 but rethrows other errors from the parser', () => {
    const createThrowingMatcher = (error: Error) =>
      createObjectMatcher('pods', {
        ...fallbackLabelSelectors,
        parseSelector() {
          throw error;
        },
      });
    const selection = { labelSelector: 'x y' };
    const rejecting = createThrowingMatcher(
      new SelectorSyntaxError('x y', 'found y, expected a comma'),
    );
    expect(() => rejecting({}, selection)).toThrow(
      expect.objectContaining({
        code: 400,
        message: 'unable to parse requirement: found y, expected a comma',
      }),
    );
    const broken = createThrowingMatcher(new TypeError('x is undefined'));
    expect(() => broken({}, selection)).toThrow(TypeError);
  });
});

describe('field selectors', () => {
  it.each([
    ['metadata.name=a', 'a'],
    ['metadata.namespace!=default', 'b'],
    ['spec.nodeName=n1,metadata.name!=a', 'b'],
    ['spec.nodeName=', 'a c'],
    ['spec.host=n1', 'b'],
    ['status.phase!=Succeeded,status.phase!=Failed', 'a b c'],
    ['spec.hostNetwork=false', 'a c'],
    ['status.podIP=10.0.0.1', 'b'],
    ['status.podIPs=10.0.0.1', ''],
  ])('"%s" selects the Pods "%s"', (selector, expected) => {
    expect(selectPodNames('', selector)).toBe(expected);
  });

  it('requires both the label and the field selector to match', () => {
    expect(selectPodNames('app', 'metadata.namespace=default')).toBe('a');
  });

  it.each<[string, object, string, string]>([
    [
      'events',
      { involvedObject: { name: 'a', uid: '1' } },
      'involvedObject.uid=1',
      'involvedObject.uid=2',
    ],
    ['events', { source: { component: 'kubelet' } }, 'source=kubelet', 'source=x'],
    ['events', { reportingComponent: 'kubelet' }, 'source=kubelet', 'source=x'],
    ['nodes', { spec: {} }, 'spec.unschedulable=false', 'spec.unschedulable=true'],
    ['namespaces', { status: { phase: 'Active' } }, 'status.phase=Active', 'status.phase='],
    ['secrets', { type: 'Opaque' }, 'type=Opaque', 'type=x'],
    ['services', { spec: { type: 'NodePort' } }, 'spec.type=NodePort', 'spec.type=ClusterIP'],
    ['replicationcontrollers', {}, 'status.replicas=0', 'status.replicas=1'],
    ['jobs', { status: { succeeded: 2 } }, 'status.successful=2', 'status.successful=0'],
    [
      'certificatesigningrequests',
      { spec: { signerName: 'a/b' } },
      'spec.signerName=a/b',
      'spec.signerName=a',
    ],
  ])('for %s, %j matches "%s" but not "%s"', (resource, object, matching, nonMatching) => {
    expect(matchesFields(resource, object, matching)).toBe(true);
    expect(matchesFields(resource, object, nonMatching)).toBe(false);
  });

  it.each([
    ['pods', 'spec.priority=1', 'field label not supported: spec.priority'],
    ['pods', 'metadata.name = a', 'field label not supported: metadata.name '],
    ['nodes', 'metadata.namespace=a', 'field label not supported: metadata.namespace'],
    ['jobs', 'spec.suspend=true', 'field label "spec.suspend" not supported for Job'],
    [
      'deployments',
      'status.replicas=1',
      '"status.replicas" is not a known field selector: only "metadata.name", "metadata.namespace"',
    ],
    [
      'constructor',
      'name=Object',
      '"name" is not a known field selector: only "metadata.name", "metadata.namespace"',
    ],
  ])('rejects a field that %s don\'t support: "%s"', (resource, selector, message) => {
    expect(() => matchesFields(resource, {}, selector)).toThrow(
      expect.objectContaining({ code: 400, message }),
    );
  });
});
