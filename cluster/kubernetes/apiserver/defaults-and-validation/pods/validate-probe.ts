// Upstream: kubernetes pkg/apis/core/validation/validation.go, validateProbe and validateLifecycle.
import type {
  Container,
  ExecAction,
  FieldError,
  HTTPGetAction,
  Lifecycle,
  LifecycleHandler,
  Probe,
} from 'course/kit';
import { validateNonNegative, validateString } from '#apimachinery';
import { validatePortNumberOrName } from '../fields/ports.ts';
import type { TextFormat } from '../fields/text-formats.ts';
import { between, choice, fields, invalidIf, oneOf, type Rule, required } from './rules.ts';

const headerName: TextFormat = (name) =>
  /^[-A-Za-z0-9]+$/.test(name)
    ? []
    : [
        "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')",
      ];

const toPort = fields<{ port: number | string }>({ port: validatePortNumberOrName });
const ways = {
  exec: fields<ExecAction>({ command: required() }),
  httpGet: fields<HTTPGetAction>({
    port: validatePortNumberOrName,
    scheme: choice('HTTP', 'HTTPS'),
    httpHeaders: (field, headers = []) =>
      headers.flatMap(({ name = '' }) => validateString(field, name, headerName)),
  }),
  tcpSocket: toPort,
};

const probeHandler = oneOf<Probe>({ ...ways, grpc: toPort }, 'handler');
const probeCounts = fields<Probe>({
  initialDelaySeconds: validateNonNegative,
  timeoutSeconds: validateNonNegative,
  periodSeconds: validateNonNegative,
  successThreshold: validateNonNegative,
  failureThreshold: validateNonNegative,
  terminationGracePeriodSeconds: between(1, Infinity, 'must be greater than 0'),
});

function probe(own: Rule<Probe>): Rule<Probe | undefined> {
  return (field, given) =>
    given ? [probeHandler, probeCounts, own].flatMap((rule) => rule(field, given)) : [];
}

const killingProbe = probe(fields<Probe>({ successThreshold: between(1, 1, 'must be 1') }));
const readinessProbe = probe(
  fields<Probe>({
    terminationGracePeriodSeconds: (field, seconds) =>
      invalidIf(seconds !== undefined, field, seconds, 'must not be set for readinessProbes'),
  }),
);

/** What is wrong with a container's hooks and probes. `grace` is the time that its Pod has to end. */
export function checkCare(field: string, container: Container, grace: number): FieldError[] {
  const inTime = between(
    1,
    grace,
    `must be greater than 0 and less than terminationGracePeriodSeconds (${grace}). Enable AllowPodLifecycleSleepActionZeroValue feature gate for zero sleep.`,
  );
  const handler = oneOf<LifecycleHandler>(
    { ...ways, sleep: (at, sleep) => inTime(at, sleep?.seconds ?? 0) },
    'handler',
  );
  const hook: Rule<LifecycleHandler | undefined> = (at, given) => (given ? handler(at, given) : []);
  return fields<Container>({
    lifecycle: fields<Lifecycle>({ postStart: hook, preStop: hook }),
    livenessProbe: killingProbe,
    readinessProbe,
    startupProbe: killingProbe,
  })(field, container);
}
