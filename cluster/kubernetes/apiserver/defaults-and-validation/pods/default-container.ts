import type {
  Container,
  EnvVar,
  EnvVarSource,
  Lifecycle,
  LifecycleHandler,
  Probe,
} from 'course/kit';

/**
 * Applies the defaults for a container.
 * Upstream: kubernetes pkg/apis/core/v1/defaults.go, SetDefaults_Container.
 */
export function defaultContainer(container: Container): Container {
  const { image = '', ports, env, lifecycle, resources = {} } = container;
  return {
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
    imagePullPolicy: hasLatestTag(image) ? 'Always' : 'IfNotPresent',
    ...container,
    resources,
    ...(ports && { ports: ports.map((port) => ({ protocol: 'TCP', ...port })) }),
    ...(env && { env: env.map(defaultEnvVar) }),
    ...(lifecycle && { lifecycle: defaultLifecycle(lifecycle) }),
    ...defaultProbes(container),
  };
}

/**
 * Returns true for `nginx` and `nginx:latest`, but not for `nginx:1.27` or `nginx@sha256:...`. A
 * registry's port, as in `localhost:5000/nginx`, isn't a tag.
 */
export function hasLatestTag(image: string): boolean {
  const [, name = '', tag, digest] = /^(.*?)(?::([^:/@]+))?(@.*)?$/.exec(image) ?? [];
  // An invalid image reference counts as having no tag, not as `latest`.
  const isValidName =
    /^([\w.:-]+\/)?[a-z0-9][a-z0-9._/-]*$/.test(name) && `library/${name}`.length <= 255;
  return isValidName && (tag ? tag === 'latest' : !digest);
}

function defaultEnvVar(variable: EnvVar): EnvVar {
  const { valueFrom } = variable;
  return valueFrom ? { ...variable, valueFrom: defaultFieldRef(valueFrom) } : variable;
}

/** Defaults the `fieldRef` of an environment variable source or a downward API file. */
export function defaultFieldRef<T extends Pick<EnvVarSource, 'fieldRef'>>(source: T): T {
  const { fieldRef } = source;
  return fieldRef ? { ...source, fieldRef: { apiVersion: 'v1', ...fieldRef } } : source;
}

function defaultProbes(container: Container): Partial<Container> {
  const names = ['livenessProbe', 'readinessProbe', 'startupProbe'] as const;
  return Object.fromEntries(
    names.flatMap((name) => (container[name] ? [[name, defaultProbe(container[name])]] : [])),
  );
}

function defaultProbe(probe: Probe): Probe {
  const defaults = {
    timeoutSeconds: 1,
    periodSeconds: 10,
    successThreshold: 1,
    failureThreshold: 3,
  };
  const { grpc } = probe;
  return { ...defaults, ...defaultHandler(probe), ...(grpc && { grpc: { service: '', ...grpc } }) };
}

function defaultLifecycle({ postStart, preStop, ...rest }: Lifecycle): Lifecycle | undefined {
  // The disabled `stopSignal` is dropped, along with a lifecycle that has nothing else.
  if ('stopSignal' in rest && !postStart && !preStop) return undefined;
  return {
    ...(postStart && { postStart: defaultHandler(postStart) }),
    ...(preStop && { preStop: defaultHandler(preStop) }),
  };
}

function defaultHandler<T extends Pick<LifecycleHandler, 'httpGet'>>(handler: T): T {
  const { httpGet } = handler;
  return httpGet ? { ...handler, httpGet: { path: '/', scheme: 'HTTP', ...httpGet } } : handler;
}
