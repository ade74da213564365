import type { Pod } from 'course/kit';
import { expect, it } from 'vitest';
import { findIgnored, findUnsupported, simplifyPod } from './pod-features.ts';

const podWith = (spec: object) => ({ spec: { containers: [{ name: 'app' }], ...spec } }) as Pod;
const spread = (overrides: object = {}) => ({
  topologySpreadConstraints: [{ whenUnsatisfiable: 'DoNotSchedule', ...overrides }],
});
const antiAffinity = (namespaceSelector: object) => ({
  affinity: {
    podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ namespaceSelector }] },
  },
});
const nodeSelector = { disk: 'ssd' };

it.each([
  [{ volumes: [{ name: 'a', ephemeral: {} }] }, ['persistent volumes']],
  [{ volumes: [{ name: 'a', projected: {} }] }, []],
  [{ resourceClaims: [{ name: 'gpu' }] }, ['resourceClaims']],
  [antiAffinity({ matchLabels: { team: 'a' } }), ['a namespaceSelector']],
  [antiAffinity({}), []],
  [spread({ matchLabelKeys: ['app'] }), ['matchLabelKeys in a spread constraint']],
  [spread({ nodeTaintsPolicy: 'Honor' }), ['a spread constraint that covers only some nodes']],
  [{ ...spread(), nodeSelector }, ['a spread constraint that covers only some nodes']],
  [{ ...spread({ nodeAffinityPolicy: 'Ignore' }), nodeSelector }, []],
])('finds that a Pod with %j has the unsupported requirements %j', (spec, unsupported) => {
  expect(findUnsupported(podWith(spec))).toEqual(unsupported);
});

it('ignores a preference instead of treating it as unsupported', () => {
  const pod = podWith(spread({ whenUnsatisfiable: 'ScheduleAnyway', matchLabelKeys: ['app'] }));
  expect([findIgnored(pod), findUnsupported(pod)]).toEqual([['ScheduleAnyway'], []]);
});

it('widens an anti-affinity namespace selector to all namespaces', () => {
  expect(simplifyPod(podWith(antiAffinity({ matchLabels: { team: 'a' } })))).toEqual(
    podWith(antiAffinity({})),
  );
});
