import type { Unstructured } from 'course/kit';
import { findPodSpec } from '../../objects/find-pod-spec.ts';

/** What this cluster has built in, and the images that tutorials install to get it. */
const builtInAddons: Readonly<Record<string, RegExp>> = {
  'an Ingress controller (ingressClassName: nginx)':
    /(^|\/)(ingress-nginx\/controller(-chroot)?|nginx-ingress(-controller)?|traefik)([:@]|$)/,
  'a metrics server': /(^|\/)metrics-server(-amd64)?([:@]|$)/,
  'a load balancer': /(^|\/)metallb\/controller([:@]|$)/,
  'a network plugin': /(^|\/)(calico\/node|tigera\/operator|cilium|flannel|weave-kube)([:@]|$)/,
  'a DNS server': /(^|\/)coredns([:@]|$)/,
};

/** Warns about a built-in add-on's workload. Its Pods never start, so its webhooks block writes. */
export function getAddonWarnings(resource: string, object: Unstructured): string[] {
  const containers = findPodSpec(resource, object)?.spec.containers ?? [];
  return Object.entries(builtInAddons)
    .filter(([, pattern]) => containers.some(({ image = '' }) => pattern.test(image)))
    .map(
      ([addon]) =>
        `this cluster already has ${addon} and can't run this one, so skip this installation. Undo it now with kubectl delete --ignore-not-found -f and the same manifest, or with helm uninstall`,
    );
}
