// What the apiserver fills in and refuses, as far as an operator of Websites meets it.
// Upstream: kubernetes pkg/apis/{apps,core}/v1/defaults.go and pkg/apis/{apps,core}/validation/validation.go.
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

/** Whether all is well, and else the field and what is wrong with it. */
type Demand = readonly [holds: unknown, field: string, detail: string];

/** The rules of each resource that the operator can write. */
export const strategies: Readonly<Record<OperatorResource, ResourceStrategy>> = {
  'websites.course.example': strategy(websiteResource, pruneStatus, () => []),
  configmaps: strategy(apiResources.configmaps, dropEmptyData, () => []),
  deployments: strategy(apiResources.deployments, defaultDeployment, demandOfDeployment),
  services: strategy(apiResources.services, defaultService, demandOfService),
};

function strategy<T extends KubernetesObject>(
  resource: ApiResource,
  admit: (object: T, old?: T) => T,
  demand: (object: T, old?: T) => Demand[],
): ResourceStrategy {
  const validate = (object: T, old?: T): FieldError[] =>
    [...demandOfMetadata(object, old), ...demand(object, old)]
      .filter(([holds]) => !holds)
      .map(([, field, detail]) => ({ type: 'FieldValueForbidden', field, detail }));
  return { resource, admit, validate } as unknown as ResourceStrategy;
}

function demandOfMetadata({ metadata }: KubernetesObject, old?: KubernetesObject): Demand[] {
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

function demandOfDeployment({ spec }: Deployment, old?: Deployment): Demand[] {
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

/** An update without an address keeps the old one. */
function defaultService(service: Service, old?: Service): Service {
  const number = Number(service.metadata?.uid?.replace(/\D/g, '')) % 256;
  const clusterIP = service.spec?.clusterIP || old?.spec?.clusterIP || `10.96.1.${number}`;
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

function demandOfService({ spec }: Service, old?: Service): Demand[] {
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
