import type { Pod } from 'course/kit';
import { expect, it } from 'vitest';
import { findIgnored, findUnsupported, simplifyPod } from './pod-demands.ts';

const podWith = (spec: object) => ({ spec: { containers: [{ name: 'app' }], ...spec } }) as Pod;
const spread = (more: object = {}) => ({
  topologySpreadConstraints: [{ whenUnsatisfiable: 'DoNotSchedule', ...more }],
});
const apart = (namespaceSelector: object) => ({
  affinity: {
    podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ namespaceSelector }] },
  },
});
const nodeSelector = { disk: 'ssd' };

it.each([
  [{ volumes: [{ name: 'a', ephemeral: {} }] }, ['persistent volumes']],
  [{ volumes: [{ name: 'a', projected: {} }] }, []],
  [{ resourceClaims: [{ name: 'gpu' }] }, ['resourceClaims']],
  [apart({ matchLabels: { team: 'a' } }), ['a namespaceSelector']],
  [apart({}), []],
  [spread({ matchLabelKeys: ['app'] }), ['matchLabelKeys in a spread constraint']],
  [spread({ nodeTaintsPolicy: 'Honor' }), ['a spread constraint that covers only some nodes']],
  [{ ...spread(), nodeSelector }, ['a spread constraint that covers only some nodes']],
  [{ ...spread({ nodeAffinityPolicy: 'Ignore' }), nodeSelector }, []],
])('a Pod with %j needs %j, which the scheduler cannot check', (spec, unsupported) => {
  expect(findUnsupported(podWith(spec))).toEqual(unsupported);
});

it('a preference is ignored, and keeps no Pod waiting', () => {
  const pod = podWith(spread({ whenUnsatisfiable: 'ScheduleAnyway', matchLabelKeys: ['app'] }));
  expect([findIgnored(pod), findUnsupported(pod)]).toEqual([['ScheduleAnyway'], []]);
});

it('the request of a whole Pod counts once, in the place of those of its containers', () => {
  const container = { resources: { requests: { cpu: '1', memory: '1Gi' } } };
  const pod = podWith({
    resources: { requests: { cpu: '3' } },
    containers: [container, container],
  });
  expect(simplifyPod(pod).spec?.containers.map(({ resources }) => resources?.requests)).toEqual([
    { cpu: '3', memory: '1Gi' },
    { cpu: '0', memory: '1Gi' },
  ]);
});

it('an anti-affinity for some namespaces counts for all', () => {
  expect(simplifyPod(podWith(apart({ matchLabels: { team: 'a' } })))).toEqual(podWith(apart({})));
});
