import type { Node, Pod, Status, Taint, Toleration } from 'course/kit';
import { node, pod, taint } from './objects.ts';

/** A case's source in the Kubernetes repository: the file, the test, and our own description. */
export type Origin = readonly [file: string, test: string, description: string];

const apiTestFile = 'staging/src/k8s.io/api/core/v1/toleration_test.go';
const helpersTestFile = 'staging/src/k8s.io/component-helpers/scheduling/corev1/helpers_test.go';
const pluginTestFile = 'pkg/scheduler/framework/plugins/tainttoleration/taint_toleration_test.go';
const cordonTestFile =
  'pkg/scheduler/framework/plugins/nodeunschedulable/node_unschedulable_test.go';

const toleratesOrigin = (description: string): Origin => [
  apiTestFile,
  'TestTolerationToleratesTaint',
  description,
];
const findOrigin = (description: string): Origin => [
  helpersTestFile,
  'TestFindMatchingUntoleratedTaint',
  description,
];
const filterOrigin = (description: string): Origin => [
  pluginTestFile,
  'TestTaintTolerationFilter',
  description,
];
const scoreOrigin = (description: string): Origin => [
  pluginTestFile,
  'TestTaintTolerationScore',
  description,
];
const cordonOrigin = (description: string): Origin => [
  cordonTestFile,
  'TestNodeUnschedulable',
  description,
];

const fits: Status = { code: 'Success', reasons: [] };
const rejection = (reason: string): Status => ({
  code: 'UnschedulableAndUnresolvable',
  reasons: [reason],
});
const untolerated = (text: string) => rejection(`node(s) had untolerated taint {${text}}`);

const equal = (key: string, value: string, effect?: string): Toleration => {
  return { key, operator: 'Equal', value, ...(effect && { effect }) };
};
const exists = (key: string, effect?: string): Toleration => {
  return { key, operator: 'Exists', ...(effect && { effect }) };
};

/** A toleration, a taint, and whether they match. */
export const tolerationCases: readonly {
  readonly origin: Origin;
  readonly toleration: Toleration;
  readonly taint: Taint;
  readonly expected: boolean;
}[] = [
  {
    origin: toleratesOrigin('Exists, the taint has no value'),
    toleration: exists('foo', 'NoSchedule'),
    taint: taint('foo:NoSchedule'),
    expected: true,
  },
  {
    origin: toleratesOrigin('Exists, the taint has a value'),
    toleration: exists('foo', 'NoSchedule'),
    taint: taint('foo=bar:NoSchedule'),
    expected: true,
  },
  {
    origin: toleratesOrigin('Exists with an empty key'),
    toleration: exists('', 'NoSchedule'),
    taint: taint('foo=bar:NoSchedule'),
    expected: true,
  },
  {
    origin: toleratesOrigin('Equal, everything matches'),
    toleration: equal('foo', 'bar', 'NoSchedule'),
    taint: taint('foo=bar:NoSchedule'),
    expected: true,
  },
  {
    origin: toleratesOrigin('Equal, another value'),
    toleration: equal('foo', 'value1', 'NoSchedule'),
    taint: taint('foo=value2:NoSchedule'),
    expected: false,
  },
  {
    origin: toleratesOrigin('Equal, another effect'),
    toleration: equal('foo', 'bar', 'NoSchedule'),
    taint: taint('foo=bar:NoExecute'),
    expected: false,
  },
];

/** A Pod, a node, and the expected result of the taint filter. */
export const filterCases: readonly {
  readonly origin: Origin;
  readonly pod: Pod;
  readonly node: Node;
  readonly expected: Status;
}[] = [
  {
    origin: filterOrigin('no tolerations, a taint'),
    pod: pod(),
    node: node('dedicated=user1:NoSchedule'),
    expected: untolerated('dedicated: user1'),
  },
  {
    origin: filterOrigin('a dedicated node and its user'),
    pod: pod({ key: 'dedicated', value: 'user1', effect: 'NoSchedule' }),
    node: node('dedicated=user1:NoSchedule'),
    expected: fits,
  },
  {
    origin: filterOrigin('a dedicated node and another user'),
    pod: pod(equal('dedicated', 'user2', 'NoSchedule')),
    node: node('dedicated=user1:NoSchedule'),
    expected: untolerated('dedicated: user1'),
  },
  {
    origin: filterOrigin('Exists'),
    pod: pod(exists('foo', 'NoSchedule')),
    node: node('foo=bar:NoSchedule'),
    expected: fits,
  },
  {
    origin: filterOrigin('several taints, all tolerated'),
    pod: pod(equal('dedicated', 'user2', 'NoSchedule'), exists('foo', 'NoSchedule')),
    node: node('dedicated=user2:NoSchedule', 'foo=bar:NoSchedule'),
    expected: fits,
  },
  {
    origin: filterOrigin('key and value match, the effect does not'),
    pod: pod(equal('foo', 'bar', 'PreferNoSchedule')),
    node: node('foo=bar:NoSchedule'),
    expected: untolerated('foo: bar'),
  },
  {
    origin: filterOrigin('key and value match, the effect is empty'),
    pod: pod(equal('foo', 'bar')),
    node: node('foo=bar:NoSchedule'),
    expected: fits,
  },
  {
    origin: filterOrigin('nothing matches, but the taint is PreferNoSchedule'),
    pod: pod(equal('dedicated', 'user2', 'NoSchedule')),
    node: node('dedicated=user1:PreferNoSchedule'),
    expected: fits,
  },
  {
    origin: filterOrigin('no tolerations, a taint of PreferNoSchedule'),
    pod: pod(),
    node: node('dedicated=user1:PreferNoSchedule'),
    expected: fits,
  },
  { origin: findOrigin('no tolerations, no taints'), pod: pod(), node: node(), expected: fits },
  {
    origin: findOrigin('a toleration, no taints'),
    pod: pod(exists('foo', 'NoSchedule')),
    node: node(),
    expected: fits,
  },
  {
    origin: findOrigin('a toleration for the only taint'),
    pod: pod(exists('foo', 'NoSchedule')),
    node: node('foo:NoSchedule'),
    expected: fits,
  },
  {
    origin: findOrigin('no taint passes the filter'),
    pod: pod(exists('foo', 'NoSchedule')),
    node: node('bar:PreferNoSchedule'),
    expected: fits,
  },
  {
    origin: findOrigin('a toleration for another taint'),
    pod: pod(exists('foo', 'NoSchedule')),
    node: node('bar:NoSchedule'),
    expected: untolerated('bar: '),
  },
];

/** Cases for the filter that rejects cordoned nodes. */
export const cordonCases: typeof filterCases = [
  {
    origin: cordonOrigin('a cordoned node'),
    pod: {},
    node: { spec: { unschedulable: true } },
    expected: rejection('node(s) were unschedulable'),
  },
  {
    origin: cordonOrigin('an ordinary node'),
    pod: {},
    node: { spec: { unschedulable: false } },
    expected: fits,
  },
  {
    origin: cordonOrigin('a cordoned node and a Pod that tolerates it'),
    pod: pod({ key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }),
    node: { spec: { unschedulable: true } },
    expected: fits,
  },
];

const armAndSsd = ['cpu-type=arm64', 'disk-type=ssd'];
const soft = (text: string) => `${text}:PreferNoSchedule`;

/** A Pod, several nodes, and their expected scores. */
export const scoreCases: readonly {
  readonly origin: Origin;
  readonly pod: Pod;
  readonly nodes: readonly Node[];
  readonly expected: readonly number[];
}[] = [
  {
    origin: scoreOrigin('a tolerated taint and one that is not'),
    pod: pod(equal('foo', 'bar', 'PreferNoSchedule')),
    nodes: [node(soft('foo=bar')), node(soft('foo=blah'))],
    expected: [100, 0],
  },
  {
    origin: scoreOrigin('the number of tolerated taints does not affect the score'),
    pod: pod(
      equal('cpu-type', 'arm64', 'PreferNoSchedule'),
      equal('disk-type', 'ssd', 'PreferNoSchedule'),
    ),
    nodes: [node(), node(soft('cpu-type=arm64')), node(...armAndSsd.map(soft))],
    expected: [100, 100, 100],
  },
  {
    origin: scoreOrigin('more untolerated taints lower the score'),
    pod: pod(equal('foo', 'bar', 'PreferNoSchedule')),
    nodes: [node(), node(soft('cpu-type=arm64')), node(...armAndSsd.map(soft))],
    expected: [100, 50, 0],
  },
  {
    origin: scoreOrigin('only PreferNoSchedule counts, on both sides'),
    pod: pod(equal('cpu-type', 'arm64', 'NoSchedule'), equal('disk-type', 'ssd', 'NoSchedule')),
    nodes: [node(), node('cpu-type=arm64:NoSchedule'), node(...armAndSsd.map(soft))],
    expected: [100, 100, 0],
  },
  {
    origin: scoreOrigin('no tolerations'),
    pod: pod(),
    nodes: [node(), node(soft('cpu-type=arm64'))],
    expected: [100, 0],
  },
];
