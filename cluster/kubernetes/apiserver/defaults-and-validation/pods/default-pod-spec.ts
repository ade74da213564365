import type { Container, PodSpec, PodTemplateSpec } from 'course/kit';
import { fillContainer } from './default-container.ts';
import { fillVolume } from './default-volume.ts';

/** What a Pod shall be, with all that its author left out. Upstream: kubernetes pkg/apis/core/v1/defaults.go, SetDefaults_PodSpec. */
export function fillPodSpec(spec: PodSpec): PodSpec {
  const { volumes, initContainers, ephemeralContainers, containers = [] } = spec;
  return {
    restartPolicy: 'Always',
    terminationGracePeriodSeconds: 30,
    dnsPolicy: 'ClusterFirst',
    securityContext: {},
    schedulerName: 'default-scheduler',
    ...spec,
    ...(volumes && { volumes: volumes.map(fillVolume) }),
    ...(initContainers && { initContainers: initContainers.map(fillContainer) }),
    ...(ephemeralContainers && { ephemeralContainers: ephemeralContainers.map(fillContainer) }),
    containers: containers.map(fillContainer),
    ...nameServiceAccount(spec),
  };
}

/** The template of a workload's Pods. */
export function fillTemplate(template: PodTemplateSpec = {}): PodTemplateSpec {
  return { ...template, spec: fillPodSpec(template.spec ?? { containers: [] }) };
}

/** What is filled in for a Pod and not for a template. Upstream: SetDefaults_Pod. */
export function fillOwnSpec(spec: PodSpec): PodSpec {
  const { initContainers, containers, terminationGracePeriodSeconds, ...others } =
    fillPodSpec(spec);
  const fill = (each: Container) => requestLimits(spec.hostNetwork ? openHostPorts(each) : each);
  return {
    enableServiceLinks: true,
    ...others,
    terminationGracePeriodSeconds:
      terminationGracePeriodSeconds! < 0 ? 1 : terminationGracePeriodSeconds!,
    ...(initContainers && { initContainers: initContainers.map(fill) }),
    containers: containers.map(fill),
  };
}

/** The account has an old name and a new one, and both are told. */
function nameServiceAccount({ serviceAccountName, serviceAccount }: PodSpec): Partial<PodSpec> {
  const name = serviceAccountName ?? serviceAccount;
  return name ? { serviceAccountName: name, serviceAccount: name } : {};
}

/** A container that says only what it must not exceed asks for as much. */
function requestLimits(container: Container): Container {
  const { limits, requests } = container.resources ?? {};
  if (!limits) return container;
  return {
    ...container,
    resources: { ...container.resources, requests: { ...limits, ...requests } },
  };
}

function openHostPorts(container: Container): Container {
  const { ports } = container;
  if (!ports) return container;
  return {
    ...container,
    ports: ports.map((port) => ({ hostPort: port.containerPort, ...port })),
  };
}
