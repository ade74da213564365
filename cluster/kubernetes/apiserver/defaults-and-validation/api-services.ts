import { type APIService, type FieldError, fromBase64, type ResourceStrategy } from 'course/kit';
import { invalidValue, requiredValue, validateString } from '#apimachinery';
import { checkPortNumber } from './fields/ports.ts';
import { checkRequiredText, errorIf } from './fields/rule-lists.ts';
import { dnsSubdomain, letterDnsLabel } from './fields/text-formats.ts';

type Spec = Partial<NonNullable<APIService['spec']>>;

const local = {
  type: 'Available',
  status: 'True',
  reason: 'Local',
  message: 'Local APIServices are always available',
};

/**
 * What the apiserver serves itself is available at once. Upstream: kube-aggregator pkg/apis/apiregistration/validation/validation.go
 * and helpers.go.
 */
export const apiServiceStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec } = object as unknown as APIService;
    if (!spec?.service) return object;
    return { ...object, spec: { ...spec, service: { port: 443, ...spec.service } } };
  },
  admit(object) {
    const { spec } = object as unknown as APIService;
    return spec?.service ? object : { ...object, status: { conditions: [local] } };
  },
  validate(object) {
    const { metadata: { name } = {}, spec = {} } = object as Partial<APIService>;
    const { group = '', version = '', groupPriorityMinimum, versionPriority } = spec as Spec;
    const correct = `${version}.${group}`;
    const detail = `must be \`spec.version+"."+spec.group\`: ${JSON.stringify(correct)}`;
    const legacy = 'only v1 may have an empty group and it better be legacy kube';
    return [
      ...errorIf(name && name !== correct, invalidValue('metadata.name', name, detail)),
      ...errorIf(group === '' && version !== 'v1', requiredValue('spec.group', legacy)),
      ...(group ? validateString('spec.group', group, dnsSubdomain) : []),
      ...validateString('spec.version', version, letterDnsLabel),
      ...checkPriority('spec.groupPriorityMinimum', 20_000, groupPriorityMinimum),
      ...checkPriority('spec.versionPriority', 1000, versionPriority),
      ...checkBackend(spec),
    ];
  },
};

function checkPriority(field: string, most: number, priority = 0): FieldError[] {
  const why = `must be positive and less than ${most}`;
  return errorIf(priority <= 0 || priority > most, invalidValue(field, priority, why));
}

function checkBackend({ service, caBundle, insecureSkipTLSVerify: trusts }: Spec): FieldError[] {
  const refuseTrust = (why: string) => invalidValue('spec.insecureSkipTLSVerify', true, why);
  if (!service)
    return [
      ...errorIf(
        caBundle,
        invalidValue(
          'spec.caBundle',
          `${fromBase64(caBundle ?? '').length} bytes`,
          'local APIServices may not have a caBundle',
        ),
      ),
      ...errorIf(trusts, refuseTrust('local APIServices may not have insecureSkipTLSVerify')),
    ];
  return [
    ...checkRequiredText('spec.service.namespace', service.namespace),
    ...checkRequiredText('spec.service.name', service.name),
    ...checkPortNumber('spec.service.port', service.port).map((error) => ({
      ...error,
      detail: `port is not valid: ${error.detail}`,
    })),
    ...errorIf(trusts && caBundle, refuseTrust('may not be true if caBundle is present')),
  ];
}
