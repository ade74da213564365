import { type KubernetesObject, type Pod, SelectorSyntaxError } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { plainLabelSelectors } from './plain-label-selectors.ts';
import { selectObjects } from './select-objects.ts';

const pods: Pod[] = [
  { metadata: { name: 'a', namespace: 'default', labels: { app: 'web', tier: 'x' } } },
  {
    metadata: { name: 'b', namespace: 'other', labels: { app: 'db' } },
    spec: { containers: [], nodeName: 'n1', hostNetwork: true },
    status: { phase: 'Running', podIP: '10.0.0.1', podIPs: [{ ip: '10.0.0.1' }] },
  },
  { metadata: { name: 'c', namespace: 'default' } },
];

/** The names of the Pods that are meant. */
function names(labelSelector = '', fieldSelector = ''): string {
  const matches = selectObjects('pods', plainLabelSelectors);
  const meant = pods.filter((pod) => matches(pod, { labelSelector, fieldSelector }));
  return meant.map(({ metadata }) => metadata?.name).join(' ');
}

/** Whether an object of a resource is meant. */
const isMeant = (resource: string, object: object, fieldSelector: string) =>
  selectObjects(resource, plainLabelSelectors)(object as KubernetesObject, { fieldSelector });

describe('labels', () => {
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
    expect(names(selector)).toBe(expected);
  });

  it.each(['=x', 'a,,b', 'a,', 'a in (b', 'a b', '!a=b'])('"%s" is refused', (selector) => {
    expect(() => names(selector)).toThrow(
      expect.objectContaining({
        code: 400,
        message: expect.stringMatching(/^unable to parse requirement: found /),
      }),
    );
  });

  it('are read by the part that was built for it, once for each text', () => {
    const read: string[] = [];
    const matches = selectObjects('pods', {
      parseSelector(text) {
        read.push(text);
        return [{ key: text, operator: 'exists', values: [] }];
      },
      matches: ([requirement], labels) => requirement!.key in (labels ?? {}),
    });
    const meant = pods.filter((pod) => matches(pod, { labelSelector: 'app' }));
    expect([meant.length, read]).toEqual([2, ['app']]);
  });

  it('that the part refuses are a 400, but its bugs are not', () => {
    const refusing = (error: Error) =>
      selectObjects('pods', {
        ...plainLabelSelectors,
        parseSelector() {
          throw error;
        },
      });
    const selection = { labelSelector: 'x y' };
    const refused = refusing(new SelectorSyntaxError('x y', 'found y, expected a comma'));
    expect(() => refused({}, selection)).toThrow(
      expect.objectContaining({
        code: 400,
        message: 'unable to parse requirement: found y, expected a comma',
      }),
    );
    const broken = refusing(new TypeError('x is undefined'));
    expect(() => broken({}, selection)).toThrow(TypeError);
  });
});

describe('fields', () => {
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
    expect(names('', selector)).toBe(expected);
  });

  it('and labels must both match', () => {
    expect(names('app', 'metadata.namespace=default')).toBe('a');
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
  ])('of %s: %j is meant by "%s", not by "%s"', (resource, object, yes, no) => {
    expect(isMeant(resource, object, yes)).toBe(true);
    expect(isMeant(resource, object, no)).toBe(false);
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
  ])('that %s do not have are refused: "%s"', (resource, selector, message) => {
    expect(() => isMeant(resource, {}, selector)).toThrow(
      expect.objectContaining({ code: 400, message }),
    );
  });
});
