import type {
  Container,
  EnvVar,
  EnvVarSource,
  Lifecycle,
  LifecycleHandler,
  Probe,
} from 'course/kit';

/** A container with all that its author left out. Upstream: kubernetes pkg/apis/core/v1/defaults.go, SetDefaults_Container. */
export function fillContainer(container: Container): Container {
  const { image = '', ports, env, lifecycle, resources = {} } = container;
  return {
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
    imagePullPolicy: isLatest(image) ? 'Always' : 'IfNotPresent',
    ...container,
    resources,
    ...(ports && { ports: ports.map((port) => ({ protocol: 'TCP', ...port })) }),
    ...(env && { env: env.map(fillVariable) }),
    ...(lifecycle && { lifecycle: fillLifecycle(lifecycle) }),
    ...fillProbes(container),
  };
}

/** `nginx` and `nginx:latest`, but neither `nginx:1.27` nor `nginx@sha256:...`. A registry can have a port: `localhost:5000/nginx`. */
export function isLatest(image: string): boolean {
  const [, name = '', tag, digest] = /^(.*?)(?::([^:/@]+))?(@.*)?$/.exec(image) ?? [];
  // What cannot be read as an image has no tag.
  const isReadable =
    /^([\w.:-]+\/)?[a-z0-9][a-z0-9._/-]*$/.test(name) && `library/${name}`.length <= 255;
  return isReadable && (tag ? tag === 'latest' : !digest);
}

function fillVariable(variable: EnvVar): EnvVar {
  const { valueFrom } = variable;
  return valueFrom ? { ...variable, valueFrom: fillFieldRef(valueFrom) } : variable;
}

/** A variable's source, or a file, that may name a field of its Pod. */
export function fillFieldRef<T extends Pick<EnvVarSource, 'fieldRef'>>(source: T): T {
  const { fieldRef } = source;
  return fieldRef ? { ...source, fieldRef: { apiVersion: 'v1', ...fieldRef } } : source;
}

function fillProbes(container: Container): Partial<Container> {
  const names = ['livenessProbe', 'readinessProbe', 'startupProbe'] as const;
  return Object.fromEntries(
    names.flatMap((name) => (container[name] ? [[name, fillProbe(container[name])]] : [])),
  );
}

function fillProbe(probe: Probe): Probe {
  const counts = { timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3 };
  const { grpc } = probe;
  return { ...counts, ...fillHandler(probe), ...(grpc && { grpc: { service: '', ...grpc } }) };
}

function fillLifecycle({ postStart, preStop }: Lifecycle): Lifecycle {
  return {
    ...(postStart && { postStart: fillHandler(postStart) }),
    ...(preStop && { preStop: fillHandler(preStop) }),
  };
}

function fillHandler<T extends Pick<LifecycleHandler, 'httpGet'>>(handler: T): T {
  const { httpGet } = handler;
  return httpGet ? { ...handler, httpGet: { path: '/', scheme: 'HTTP', ...httpGet } } : handler;
}
