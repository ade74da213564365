import { type APIService, type FieldError, fromBase64, type ResourceStrategy } from 'course/kit';
import { invalidValue, validateString } from '#apimachinery';
import { validatePortNumber } from './fields/ports.ts';
import { dns1035Label, dnsSubdomain } from './fields/text-formats.ts';
import { errorIf, invalidIf, requiredIf, validateRequiredString } from './fields/validators.ts';

type Spec = Partial<NonNullable<APIService['spec']>>;

const localCondition = {
  type: 'Available',
  status: 'True',
  reason: 'Local',
  message: 'Local APIServices are always available',
};

/**
 * The strategy for APIServices. One that the apiserver serves itself is available immediately.
 * Upstream: kube-aggregator pkg/apis/apiregistration/validation/validation.go and helpers.go.
 */
export const apiServiceStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec } = object as unknown as APIService;
    if (!spec?.service) return object;
    return { ...object, spec: { ...spec, service: { port: 443, ...spec.service } } };
  },
  admit(object) {
    const { spec } = object as unknown as APIService;
    return spec?.service ? object : { ...object, status: { conditions: [localCondition] } };
  },
  validate(object) {
    const { metadata: { name } = {}, spec = {} } = object as Partial<APIService>;
    const { group = '', version = '', groupPriorityMinimum, versionPriority } = spec as Spec;
    const expectedName = `${version}.${group}`;
    const detail = `must be \`spec.version+"."+spec.group\`: ${JSON.stringify(expectedName)}`;
    const legacyMessage = 'only v1 may have an empty group and it better be legacy kube';
    return [
      ...invalidIf(name && name !== expectedName, 'metadata.name', name, detail),
      ...requiredIf(group === '' && version !== 'v1', 'spec.group', legacyMessage),
      ...(group ? validateString('spec.group', group, dnsSubdomain) : []),
      ...validateString('spec.version', version, dns1035Label),
      ...validatePriority('spec.groupPriorityMinimum', 20_000, groupPriorityMinimum),
      ...validatePriority('spec.versionPriority', 1000, versionPriority),
      ...validateBackend(spec),
    ];
  },
};

function validatePriority(path: string, max: number, priority = 0): FieldError[] {
  const message = `must be positive and less than ${max}`;
  return invalidIf(priority <= 0 || priority > max, path, priority, message);
}

function validateBackend({
  service,
  caBundle,
  insecureSkipTLSVerify: skipsVerify,
}: Spec): FieldError[] {
  const invalidSkipVerify = (message: string) =>
    invalidValue('spec.insecureSkipTLSVerify', true, message);
  if (!service)
    return [
      ...invalidIf(
        caBundle,
        'spec.caBundle',
        `${fromBase64(caBundle ?? '').length} bytes`,
        'local APIServices may not have a caBundle',
      ),
      ...errorIf(
        skipsVerify,
        invalidSkipVerify('local APIServices may not have insecureSkipTLSVerify'),
      ),
    ];
  return [
    ...validateRequiredString('spec.service.namespace', service.namespace),
    ...validateRequiredString('spec.service.name', service.name),
    ...validatePortNumber('spec.service.port', service.port).map((error) => ({
      ...error,
      detail: `port is not valid: ${error.detail}`,
    })),
    ...errorIf(
      skipsVerify && caBundle,
      invalidSkipVerify('may not be true if caBundle is present'),
    ),
  ];
}
