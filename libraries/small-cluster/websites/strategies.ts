// The apiserver's defaulting and validation, limited to what a Website operator runs into.
// Upstream: kubernetes pkg/apis/{apps,core}/v1/defaults.go and
// pkg/apis/{apps,core}/validation/validation.go.
import {
  type ApiResource,
  apiResources,
  type ConfigMap,
  type Container,
  type Deployment,
  deepEqual,
  type FieldError,
  type KubernetesObject,
  matchesLabelSelector,
  type OperatorResource,
  type PodSpec,
  type ResourceStrategy,
  type Service,
  type Website,
  websiteResource,
} from 'course/kit';

/**
 * A validation check: a value that is truthy if it passes, then the field and message to report if
 * it fails.
 */
type Check = readonly [holds: unknown, field: string, detail: string];

/** The strategy of each resource that the operator can write. */
export const strategies: Readonly<Record<OperatorResource, ResourceStrategy>> = {
  'websites.course.example': createStrategy(websiteResource, pruneStatus, () => []),
  configmaps: createStrategy(apiResources.configmaps, dropEmptyData, () => []),
  deployments: createStrategy(apiResources.deployments, defaultDeployment, deploymentChecks),
  services: createStrategy(apiResources.services, defaultService, serviceChecks),
};

function createStrategy<T extends KubernetesObject>(
  resource: ApiResource,
  admit: (object: T, old?: T) => T,
  getChecks: (object: T, old?: T) => Check[],
): ResourceStrategy {
  const validate = (object: T, old?: T): FieldError[] =>
    [...metadataChecks(object, old), ...getChecks(object, old)]
      .filter(([passes]) => !passes)
      .map(([, field, detail]) => ({ type: 'FieldValueForbidden', field, detail }));
  return { resource, admit, validate } as unknown as ResourceStrategy;
}

function metadataChecks({ metadata }: KubernetesObject, old?: KubernetesObject): Check[] {
  const { ownerReferences = [], finalizers = [], deletionTimestamp } = metadata ?? {};
  return [
    [
      ownerReferences.every(({ apiVersion, kind, name, uid }) => apiVersion && kind && name && uid),
      'metadata.ownerReferences',
      'each entry needs apiVersion, kind, name and uid',
    ],
    [
      !deletionTimestamp || finalizers.every((each) => old?.metadata?.finalizers?.includes(each)),
      'metadata.finalizers',
      'no new finalizers can be added if the object is being deleted',
    ],
  ];
}

function pruneStatus(site: Website): Website {
  const { status } = site;
  return status ? { ...site, status: { url: status.url, conditions: status.conditions } } : site;
}

function dropEmptyData(map: ConfigMap): ConfigMap {
  return { ...map, data: Object.keys(map.data ?? {}).length > 0 ? map.data : undefined };
}

function defaultDeployment(deployment: Deployment): Deployment {
  const { selector = {}, template = {}, ...rest } = deployment.spec ?? {};
  const spec = {
    replicas: 1,
    revisionHistoryLimit: 10,
    progressDeadlineSeconds: 600,
    strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: '25%', maxUnavailable: '25%' } },
    ...rest,
    selector,
    template: { ...template, spec: defaultPod(template.spec) },
  };
  return { status: {}, ...deployment, spec };
}

function defaultPod(pod: Partial<PodSpec> = {}): PodSpec {
  return {
    restartPolicy: 'Always',
    dnsPolicy: 'ClusterFirst',
    schedulerName: 'default-scheduler',
    securityContext: {},
    terminationGracePeriodSeconds: 30,
    ...pod,
    containers: (pod.containers ?? []).map(defaultContainer),
    volumes: pod.volumes?.map((volume) =>
      volume.configMap
        ? { ...volume, configMap: { defaultMode: 0o644, ...volume.configMap } }
        : volume,
    ),
  };
}

function defaultContainer(container: Container): Container {
  return {
    imagePullPolicy: 'IfNotPresent',
    resources: {},
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
    ...container,
    ports: container.ports?.map((port) => ({ protocol: 'TCP', ...port })),
  };
}

function deploymentChecks({ spec }: Deployment, old?: Deployment): Check[] {
  const { selector, template } = spec!;
  const { containers, volumes = [] } = template.spec!;
  const mounts = containers.flatMap(({ volumeMounts = [] }) => volumeMounts);
  return [
    [
      !deepEqual(selector, {}) && matchesLabelSelector(selector, template.metadata?.labels),
      'spec.selector',
      'must match the template labels',
    ],
    [!old || deepEqual(selector, old.spec?.selector), 'spec.selector', 'field is immutable'],
    [
      containers.length > 0 && containers.every(({ name, image }) => name && image),
      'spec.template.spec.containers',
      'a Pod needs a container, and each container needs a name and an image',
    ],
    [
      mounts.every((mount) => volumes.some(({ name }) => name === mount.name)),
      'spec.template.spec.volumes',
      'each volumeMount must name an existing volume',
    ],
  ];
}

/** An update without a cluster IP keeps the old one. */
function defaultService(service: Service, old?: Service): Service {
  const lastOctet = Number(service.metadata?.uid?.replace(/\D/g, '')) % 256;
  const clusterIP = service.spec?.clusterIP || old?.spec?.clusterIP || `10.96.1.${lastOctet}`;
  const spec = {
    type: 'ClusterIP',
    sessionAffinity: 'None',
    ipFamilies: ['IPv4'],
    ...service.spec,
    clusterIP,
    clusterIPs: [clusterIP],
    ports: service.spec?.ports?.map((port) => ({
      protocol: 'TCP',
      targetPort: port.port,
      ...port,
    })),
  };
  return { ...service, spec };
}

function serviceChecks({ spec }: Service, old?: Service): Check[] {
  const ports = spec?.ports ?? [];
  return [
    [ports.length > 0, 'spec.ports', 'a Service needs a port'],
    [
      ports.length < 2 ||
        new Set(ports.map(({ name }) => name).filter(Boolean)).size === ports.length,
      'spec.ports',
      'each port needs a unique name when there are several',
    ],
    [!old || spec?.clusterIP === old.spec?.clusterIP, 'spec.clusterIP', 'field is immutable'],
  ];
}
