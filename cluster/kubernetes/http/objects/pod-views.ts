import {
  deepEqual,
  type FieldError,
  invalid,
  type Pod,
  type PodStatus,
  type Stored,
} from 'course/kit';
import { checkPodStatus } from '../../apiserver/defaults-and-validation/pods/validate-pod-status.ts';
import { fixedSpec } from '../../apiserver/defaults-and-validation/pods/validate-pod-update.ts';
import type { View } from '../api-call.ts';

/** What is stored instead of what a client has sent, and what is wrong with that. */
type Limit = (sent: Pod, stored: Stored<Pod>) => readonly [pod: Pod, errors: readonly FieldError[]];

/** A Pod gets its node and its ephemeral containers through subresources. */
const own: Limit = (sent, { spec }) => {
  const isSame =
    sent.spec?.nodeName === spec?.nodeName &&
    deepEqual(sent.spec?.ephemeralContainers ?? [], spec?.ephemeralContainers ?? []);
  return [sent, isSame ? [] : [fixedSpec]];
};

const guests: Limit = ({ metadata, spec }, stored) => [
  {
    ...stored,
    metadata: { ...stored.metadata, resourceVersion: metadata?.resourceVersion },
    spec: { ...stored.spec!, ephemeralContainers: spec?.ephemeralContainers },
  },
  [],
];

const status: Limit = (sent, stored) => {
  const pod = { ...sent, spec: stored.spec, status: fillStatus(sent.status, stored.status) };
  return [pod, checkPodStatus(pod, stored.status)];
};

/** The first address stands in two fields, and the older one wins. */
function fillStatus(sent: PodStatus = {}, { qosClass }: PodStatus = {}): PodStatus {
  const { podIPs = [], podIP = podIPs[0]?.ip } = sent;
  const addresses = podIP && { podIP, podIPs: podIP === podIPs[0]?.ip ? podIPs : [{ ip: podIP }] };
  return { qosClass, ...sent, ...addresses };
}

/**
 * The sides of a Pod, from those that all objects have. To a registry, each write is an update, so what only one side may
 * change is told apart here. Upstream: kubernetes pkg/registry/core/pod/strategy.go.
 */
export function podViews(whole: View, statusView: View): Readonly<Record<string, View>> {
  return {
    '': limit(whole, own),
    ephemeralcontainers: limit(whole, guests),
    status: limit(statusView, status),
  };
}

function limit(view: View, rule: Limit): View {
  return {
    show: view.show,
    store(call, changed) {
      const { namespace, name } = call.info;
      const stored = call.registry.get(namespace, name);
      const { resourceVersion = stored.metadata.resourceVersion } = changed.metadata ?? {};
      // A client that has missed a change is told that first.
      if (resourceVersion !== stored.metadata.resourceVersion) return view.store(call, changed);
      const [pod, errors] = rule(changed as Pod, stored as Stored<Pod>);
      if (errors.length > 0) throw invalid(call.resource, name, errors);
      return view.store(call, { ...pod });
    },
  };
}
