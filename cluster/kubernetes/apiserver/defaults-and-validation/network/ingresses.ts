import {
  byAge,
  type Client,
  type FieldError,
  type HTTPIngressPath,
  type Ingress,
  type IngressBackend,
  type IngressRule,
  type IngressServiceBackend,
  type ResourceStrategy,
} from 'course/kit';
import { invalidValue, requiredValue, validateEnum, validateString } from '#apimachinery';
import { validatePortNumberOrName } from '../fields/ports.ts';
import { dns1035Label, dnsSubdomain, type TextFormat } from '../fields/text-formats.ts';
import {
  invalidIf,
  requiredIf,
  validateEach,
  validateOptionalString,
  validateRequiredString,
} from '../fields/validators.ts';
import { validateTypedReference } from './ingress-classes.ts';
import { ipAddress, notIpAddress } from './ip-addresses.ts';

/** Marks the IngressClass to use for Ingresses that don't specify one. */
export const defaultClassAnnotation = 'ingressclass.kubernetes.io/is-default-class';

/** The legacy annotation that set an Ingress's class before `spec.ingressClassName` existed. */
export const classAnnotation = 'kubernetes.io/ingress.class';

/**
 * Creates the strategy for Ingresses.
 * Upstream: kubernetes pkg/apis/networking/validation/validation.go, ValidateIngress.
 */
export const ingressStrategy = (registries: () => Client): Partial<ResourceStrategy> => ({
  default: (object) => ({ status: { loadBalancer: {} }, ...object }),
  admit: (object, old) =>
    old ? object : { ...applyDefaultClass(object as Ingress, registries()) },
  validate(object, old) {
    const { spec = {}, status } = object as Ingress;
    const { rules = [], defaultBackend, tls, ingressClassName } = spec;
    const noBackendMessage = 'either `defaultBackend` or `rules` must be specified';
    return [
      ...invalidIf(rules.length === 0 && !defaultBackend, 'spec', null, noBackendMessage),
      ...(defaultBackend ? validateIngressBackend('spec.defaultBackend', defaultBackend) : []),
      ...validateEach('spec.rules', rules, validateIngressRule),
      ...validateEach('spec.tls', tls, (path, { hosts, secretName }) => [
        ...validateEach(`${path}.hosts`, hosts, (hostPath, host) =>
          validateString(hostPath, host, hostName),
        ),
        ...validateOptionalString(`${path}.secretName`, secretName, dnsSubdomain),
      ]),
      ...validateOptionalString('spec.ingressClassName', ingressClassName, dnsSubdomain),
      ...(old ? [] : validateClassAnnotation(object as Ingress)),
      ...validateEach(
        'status.loadBalancer.ingress',
        status?.loadBalancer?.ingress,
        validateLoadBalancerIngress,
      ),
    ];
  },
});

/** Validates the IP address or hostname of a load balancer. */
export function validateLoadBalancerIngress(
  path: string,
  { ip, hostname }: { readonly ip?: string; readonly hostname?: string },
): FieldError[] {
  return [
    ...validateOptionalString(`${path}.ip`, ip, ipAddress),
    ...validateOptionalString(`${path}.hostname`, hostname, dnsSubdomain),
    ...validateOptionalString(`${path}.hostname`, hostname, notIpAddress),
  ];
}

/**
 * Assigns the default IngressClass to a new Ingress that has none. If several are marked as
 * default, the newest wins.
 * Upstream: kubernetes plugin/pkg/admission/network/defaultingressclass/admission.go.
 */
function applyDefaultClass(ingress: Ingress, registries: Client): Ingress {
  const hasAnnotation = ingress.metadata?.annotations?.[classAnnotation] !== undefined;
  if (hasAnnotation || ingress.spec?.ingressClassName !== undefined) return ingress;
  const newest = registries
    .list('ingressclasses')
    .items.filter(({ metadata }) => metadata.annotations?.[defaultClassAnnotation] === 'true')
    .sort((a, b) => byAge(b, a))[0];
  if (!newest) return ingress;
  return { ...ingress, spec: { ...ingress.spec, ingressClassName: newest.metadata.name } };
}

function validateClassAnnotation({ metadata, spec }: Ingress): FieldError[] {
  const annotatedClass = metadata?.annotations?.[classAnnotation];
  const message = 'must match `ingressClassName` when both are specified';
  return invalidIf(
    annotatedClass !== undefined && annotatedClass !== (spec?.ingressClassName ?? annotatedClass),
    `annotations.${classAnnotation}`,
    annotatedClass,
    message,
  );
}

const wildcardPattern = String.raw`\*\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*`;

const hostName: TextFormat = (text) => {
  if (!text.includes('*')) return dnsSubdomain(text);
  if (new RegExp(`^${wildcardPattern}$`).test(text)) return dnsSubdomain(text.replace('*', 'a'));
  return [
    `a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character (e.g. '*.example.com', regex used for validation is '${wildcardPattern}')`,
  ];
};

const absolutePath: TextFormat = (text) =>
  text.startsWith('/') ? [] : ['must be an absolute path'];

const normalizedPath: TextFormat = (text) => [
  ...absolutePath(text),
  ...['//', '/./', '/../', '%2f', '%2F']
    .filter((each) => text.includes(each))
    .map((each) => `must not contain '${each}'`),
  ...['/..', '/.'].filter((each) => text.endsWith(each)).map((each) => `cannot end with '${each}'`),
];

const pathFormats: ReadonlyMap<string, TextFormat> = new Map<string, TextFormat>([
  ['Exact', normalizedPath],
  ['ImplementationSpecific', (text) => absolutePath(text || '/')],
  ['Prefix', normalizedPath],
]);

function validateIngressRule(path: string, { host, http }: IngressRule): FieldError[] {
  return [
    ...validateOptionalString(`${path}.host`, host, notIpAddress),
    ...validateOptionalString(`${path}.host`, host, hostName),
    ...requiredIf(http && !http.paths?.length, `${path}.http.paths`),
    ...validateEach(`${path}.http.paths`, http?.paths, validateIngressPath),
  ];
}

function validateIngressPath(
  path: string,
  { path: urlPath = '', pathType, backend }: HTTPIngressPath,
): FieldError[] {
  if (pathType === undefined)
    return [requiredValue(`${path}.pathType`, 'pathType must be specified')];
  const format = pathFormats.get(pathType);
  return [
    ...validateEnum(`${path}.pathType`, pathType, [...pathFormats.keys()]),
    ...(format ? validateString(`${path}.path`, urlPath, format) : []),
    ...validateIngressBackend(`${path}.backend`, backend),
  ];
}

function validateIngressBackend(
  path: string,
  { service, resource }: IngressBackend = {},
): FieldError[] {
  if (resource && service)
    return [invalidValue(path, '', 'cannot set both resource and service backends')];
  if (resource) return validateTypedReference(`${path}.resource`, resource);
  if (!service) return [invalidValue(path, '', 'resource or service backend is required')];
  return [
    ...validateRequiredString(`${path}.service.name`, service.name, dns1035Label),
    ...validateBackendPort(path, service),
  ];
}

function validateBackendPort(path: string, { port = {} }: IngressServiceBackend): FieldError[] {
  const { name, number } = port;
  if (name && number) return [invalidValue(path, '', 'cannot set both port name & port number')];
  if (!name && !number) return [requiredValue(path, 'port name or number is required')];
  return validatePortNumberOrName(
    `${path}.service.port.${name ? 'name' : 'number'}`,
    name ?? number,
  );
}
