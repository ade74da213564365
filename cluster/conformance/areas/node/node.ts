import type { ConformanceArea } from '../../conformance-check.ts';
import { containerCommandChecks } from './containers/commands.ts';
import { ephemeralContainerChecks } from './containers/ephemeral-containers.ts';
import { initContainerChecks } from './containers/init-containers.ts';
import { lifecycleHookChecks } from './containers/lifecycle-hooks.ts';
import { probeChecks } from './containers/probes.ts';
import { securityContextChecks } from './containers/security-contexts.ts';
import { terminationChecks } from './containers/termination.ts';
import { nodeChecks } from './nodes/nodes.ts';
import { taintChecks } from './nodes/taints.ts';
import { kubeletChecks } from './pods/kubelet.ts';
import { podTemplateChecks } from './pods/pod-templates.ts';
import { podChecks } from './pods/pods.ts';
import { runtimeClassChecks } from './pods/runtime-classes.ts';
import { streamChecks } from './pods/streams.ts';
import { sysctlChecks } from './pods/sysctls.ts';
import { configMapChecks } from './settings/config-maps.ts';
import { downwardApiChecks } from './settings/downward-api.ts';
import { secretChecks } from './settings/secrets.ts';
import { variableExpansionChecks } from './settings/variable-expansion.ts';

export const node: ConformanceArea = {
  name: 'sig-node',
  checks: [
    ...containerCommandChecks,
    ...terminationChecks,
    ...ephemeralContainerChecks,
    ...lifecycleHookChecks,
    ...initContainerChecks,
    ...probeChecks,
    ...securityContextChecks,
    ...nodeChecks,
    ...taintChecks,
    ...kubeletChecks,
    ...podTemplateChecks,
    ...podChecks,
    ...runtimeClassChecks,
    ...streamChecks,
    ...sysctlChecks,
    ...configMapChecks,
    ...downwardApiChecks,
    ...secretChecks,
    ...variableExpansionChecks,
  ],
  leftOut: [
    {
      test: 'Sysctls should support sysctls',
      why: 'It sets a system-wide kernel parameter.',
      never: true,
    },
  ],
};
