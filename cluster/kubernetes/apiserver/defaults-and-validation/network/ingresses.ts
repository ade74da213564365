import {
  byAge,
  type Client,
  type FieldError,
  type Ingress,
  type IngressBackend,
  type IngressServiceBackend,
  type ResourceStrategy,
} from 'course/kit';
import { invalidValue, requiredValue, validateEnum, validateString } from '#apimachinery';
import { validatePortNumberOrName } from '../fields/ports.ts';
import { dns1035Label, dnsSubdomain, type TextFormat } from '../fields/text-formats.ts';
import {
  errorIf,
  validateEach,
  validateOptionalString,
  validateRequiredString,
} from '../fields/validators.ts';
import { checkReference } from './ingress-classes.ts';
import { ipAddress, noAddress } from './ip-addresses.ts';

/** On the class for Ingresses that name none. */
export const defaultClass = 'ingressclass.kubernetes.io/is-default-class';

/** How an Ingress named its class before it had a field for it. */
export const classAnnotation = 'kubernetes.io/ingress.class';

type Rule = NonNullable<NonNullable<Ingress['spec']>['rules']>[number];
type Path = NonNullable<Rule['http']>['paths'][number];

/** Upstream: kubernetes pkg/apis/networking/validation/validation.go, ValidateIngress. */
export const ingressStrategy = (registries: () => Client): Partial<ResourceStrategy> => ({
  default: (object) => ({ status: { loadBalancer: {} }, ...object }),
  admit: (object, old) => (old ? object : { ...fillClass(object as Ingress, registries()) }),
  validate(object, old) {
    const { spec = {}, status } = object as Ingress;
    const { rules = [], defaultBackend, tls, ingressClassName } = spec;
    const neither = 'either `defaultBackend` or `rules` must be specified';
    return [
      ...errorIf(rules.length === 0 && !defaultBackend, invalidValue('spec', null, neither)),
      ...(defaultBackend ? checkBackend('spec.defaultBackend', defaultBackend) : []),
      ...validateEach('spec.rules', rules, checkRule),
      ...validateEach('spec.tls', tls, (field, { hosts, secretName }) => [
        ...validateEach(`${field}.hosts`, hosts, (at, host) => validateString(at, host, hostName)),
        ...validateOptionalString(`${field}.secretName`, secretName, dnsSubdomain),
      ]),
      ...validateOptionalString('spec.ingressClassName', ingressClassName, dnsSubdomain),
      ...(old ? [] : checkClassAnnotation(object as Ingress)),
      ...validateEach('status.loadBalancer.ingress', status?.loadBalancer?.ingress, checkEntrance),
    ];
  },
});

/** What is wrong with the address or the name at which a load balancer is reached. */
export function checkEntrance(
  field: string,
  { ip, hostname }: { readonly ip?: string; readonly hostname?: string },
): FieldError[] {
  return [
    ...validateOptionalString(`${field}.ip`, ip, ipAddress),
    ...validateOptionalString(`${field}.hostname`, hostname, dnsSubdomain),
    ...validateOptionalString(`${field}.hostname`, hostname, noAddress),
  ];
}

/**
 * A new Ingress that names no class gets the default one, and of several the newest.
 * Upstream: kubernetes plugin/pkg/admission/network/defaultingressclass/admission.go.
 */
function fillClass(ingress: Ingress, registries: Client): Ingress {
  const isNamed = ingress.metadata?.annotations?.[classAnnotation] !== undefined;
  if (isNamed || ingress.spec?.ingressClassName !== undefined) return ingress;
  const newest = registries
    .list('ingressclasses')
    .items.filter(({ metadata }) => metadata.annotations?.[defaultClass] === 'true')
    .sort((a, b) => byAge(b, a))[0];
  if (!newest) return ingress;
  return { ...ingress, spec: { ...ingress.spec, ingressClassName: newest.metadata.name } };
}

function checkClassAnnotation({ metadata, spec }: Ingress): FieldError[] {
  const named = metadata?.annotations?.[classAnnotation];
  const why = 'must match `ingressClassName` when both are specified';
  return errorIf(
    named !== undefined && named !== (spec?.ingressClassName ?? named),
    invalidValue(`annotations.${classAnnotation}`, named, why),
  );
}

const wildcard = String.raw`\*\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*`;

const hostName: TextFormat = (text) => {
  if (!text.includes('*')) return dnsSubdomain(text);
  if (new RegExp(`^${wildcard}$`).test(text)) return dnsSubdomain(text.replace('*', 'a'));
  return [
    `a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character (e.g. '*.example.com', regex used for validation is '${wildcard}')`,
  ];
};

const absolutePath: TextFormat = (text) =>
  text.startsWith('/') ? [] : ['must be an absolute path'];

const plainPath: TextFormat = (text) => [
  ...absolutePath(text),
  ...['//', '/./', '/../', '%2f', '%2F']
    .filter((each) => text.includes(each))
    .map((each) => `must not contain '${each}'`),
  ...['/..', '/.'].filter((each) => text.endsWith(each)).map((each) => `cannot end with '${each}'`),
];

const pathFormats: ReadonlyMap<string, TextFormat> = new Map<string, TextFormat>([
  ['Exact', plainPath],
  ['ImplementationSpecific', (text) => absolutePath(text || '/')],
  ['Prefix', plainPath],
]);

function checkRule(field: string, { host, http }: Rule): FieldError[] {
  return [
    ...validateOptionalString(`${field}.host`, host, noAddress),
    ...validateOptionalString(`${field}.host`, host, hostName),
    ...errorIf(http && !http.paths?.length, requiredValue(`${field}.http.paths`)),
    ...validateEach(`${field}.http.paths`, http?.paths, checkPath),
  ];
}

function checkPath(field: string, { path = '', pathType, backend }: Path): FieldError[] {
  if (pathType === undefined)
    return [requiredValue(`${field}.pathType`, 'pathType must be specified')];
  const format = pathFormats.get(pathType);
  return [
    ...validateEnum(`${field}.pathType`, pathType, [...pathFormats.keys()]),
    ...(format ? validateString(`${field}.path`, path, format) : []),
    ...checkBackend(`${field}.backend`, backend),
  ];
}

function checkBackend(field: string, { service, resource }: IngressBackend = {}): FieldError[] {
  if (resource && service)
    return [invalidValue(field, '', 'cannot set both resource and service backends')];
  if (resource) return checkReference(`${field}.resource`, resource);
  if (!service) return [invalidValue(field, '', 'resource or service backend is required')];
  return [
    ...validateRequiredString(`${field}.service.name`, service.name, dns1035Label),
    ...checkBackendPort(field, service),
  ];
}

function checkBackendPort(field: string, { port = {} }: IngressServiceBackend): FieldError[] {
  const { name, number } = port;
  if (name && number) return [invalidValue(field, '', 'cannot set both port name & port number')];
  if (!name && !number) return [requiredValue(field, 'port name or number is required')];
  return validatePortNumberOrName(
    `${field}.service.port.${name ? 'name' : 'number'}`,
    name ?? number,
  );
}
