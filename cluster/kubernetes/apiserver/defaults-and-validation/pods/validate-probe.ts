// Validation of a container's probes and lifecycle hooks.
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
import { between, enumOf, fields, oneOf, type Rule, required } from '../fields/rules.ts';
import type { TextFormat } from '../fields/text-formats.ts';
import { invalidIf } from '../fields/validators.ts';

const headerName: TextFormat = (name) =>
  /^[-A-Za-z0-9]+$/.test(name)
    ? []
    : [
        "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')",
      ];

const portAction = fields<{ port: number | string }>({ port: validatePortNumberOrName });
const commonHandlers = {
  exec: fields<ExecAction>({ command: required() }),
  httpGet: fields<HTTPGetAction>({
    port: validatePortNumberOrName,
    scheme: enumOf('HTTP', 'HTTPS'),
    httpHeaders: (path, headers = []) =>
      headers.flatMap(({ name = '' }) => validateString(path, name, headerName)),
  }),
  tcpSocket: portAction,
};

const probeHandler = oneOf<Probe>({ ...commonHandlers, grpc: portAction }, 'handler');
const probeTimings = fields<Probe>({
  initialDelaySeconds: validateNonNegative,
  timeoutSeconds: validateNonNegative,
  periodSeconds: validateNonNegative,
  successThreshold: validateNonNegative,
  failureThreshold: validateNonNegative,
  terminationGracePeriodSeconds: between(1, Infinity, 'must be greater than 0'),
});

function probe(extraRule: Rule<Probe>): Rule<Probe | undefined> {
  return (path, value) =>
    value ? [probeHandler, probeTimings, extraRule].flatMap((rule) => rule(path, value)) : [];
}

const livenessOrStartupProbe = probe(
  fields<Probe>({ successThreshold: between(1, 1, 'must be 1') }),
);
const readinessProbe = probe(
  fields<Probe>({
    terminationGracePeriodSeconds: (path, seconds) =>
      invalidIf(seconds !== undefined, path, seconds, 'must not be set for readinessProbes'),
  }),
);

/**
 * Validates a container's hooks and probes. `graceSeconds` is its Pod's termination grace period.
 */
export function validateHooksAndProbes(
  path: string,
  container: Container,
  graceSeconds: number,
): FieldError[] {
  const withinGracePeriod = between(
    0,
    graceSeconds,
    `must be non-negative and less than terminationGracePeriodSeconds (${graceSeconds})`,
  );
  const handler = oneOf<LifecycleHandler>(
    {
      ...commonHandlers,
      sleep: (itemPath, sleep) => withinGracePeriod(itemPath, sleep?.seconds ?? 0),
    },
    'handler',
  );
  const hook: Rule<LifecycleHandler | undefined> = (itemPath, value) =>
    value ? handler(itemPath, value) : [];
  return fields<Container>({
    lifecycle: fields<Lifecycle>({ postStart: hook, preStop: hook }),
    livenessProbe: livenessOrStartupProbe,
    readinessProbe,
    startupProbe: livenessOrStartupProbe,
  })(path, container);
}
