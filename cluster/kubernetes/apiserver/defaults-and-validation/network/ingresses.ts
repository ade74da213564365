import {
  byAge,
  type Client,
  type FieldError,
  type Ingress,
  type IngressBackend,
  type ResourceStrategy,
} from 'course/kit';
import { checkChoice, checkText, invalidValue, requiredValue } from '#apimachinery';
import { dnsSubdomain } from '../fields/text-formats.ts';

/** On the class for Ingresses that name none. */
export const defaultClass = 'ingressclass.kubernetes.io/is-default-class';

type Rule = NonNullable<NonNullable<Ingress['spec']>['rules']>[number];
type Path = NonNullable<Rule['http']>['paths'][number];

/** Settled by kubernetes pkg/apis/networking/validation/validation.go, ValidateIngress. */
export const ingressStrategy = (registries: () => Client): Partial<ResourceStrategy> => ({
  default: (object) => ({ status: { loadBalancer: {} }, ...object }),
  admit: (object, old) => (old ? object : { ...fillClass(object as Ingress, registries()) }),
  validate(object) {
    const { spec = {} } = object as Ingress;
    const { rules = [], defaultBackend } = spec;
    if (rules.length === 0 && !defaultBackend)
      return [invalidValue('spec', spec, 'either `defaultBackend` or `rules` must be specified')];
    return [
      ...rules.flatMap((rule, i) => checkRule(`spec.rules[${i}]`, rule)),
      ...(defaultBackend ? checkBackend('spec.defaultBackend', defaultBackend) : []),
    ];
  },
});

/**
 * A new Ingress that names no class gets the default one, and of several the newest.
 * Settled by kubernetes plugin/pkg/admission/network/defaultingressclass/admission.go.
 */
function fillClass(ingress: Ingress, registries: Client): Ingress {
  const isNamed = ingress.metadata?.annotations?.['kubernetes.io/ingress.class'] !== undefined;
  if (isNamed || ingress.spec?.ingressClassName !== undefined) return ingress;
  const newest = registries
    .list('ingressclasses')
    .items.filter(({ metadata }) => metadata.annotations?.[defaultClass] === 'true')
    .sort((a, b) => byAge(b, a))[0];
  if (!newest) return ingress;
  return { ...ingress, spec: { ...ingress.spec, ingressClassName: newest.metadata.name } };
}

function checkRule(field: string, { host, http }: Rule): FieldError[] {
  return [
    ...(host
      ? checkText(`${field}.host`, host, (text) => dnsSubdomain(text.replace(/^\*\./, '')))
      : []),
    ...(http?.paths ?? []).flatMap((path, i) => checkPath(`${field}.http.paths[${i}]`, path)),
  ];
}

function checkPath(field: string, { path = '', pathType, backend }: Path): FieldError[] {
  const isFree = pathType === 'ImplementationSpecific' && path === '';
  return [
    ...(pathType
      ? checkChoice(`${field}.pathType`, pathType, ['Exact', 'ImplementationSpecific', 'Prefix'])
      : [requiredValue(`${field}.pathType`, 'pathType must be specified')]),
    ...(path.startsWith('/') || isFree
      ? []
      : [invalidValue(`${field}.path`, path, 'must be an absolute path')]),
    ...checkBackend(`${field}.backend`, backend),
  ];
}

function checkBackend(field: string, { service, resource }: IngressBackend = {}): FieldError[] {
  if (resource) return [];
  if (!service) return [requiredValue(`${field}.service.name`)];
  const { name, number } = service.port ?? {};
  return [
    ...(service.name ? [] : [requiredValue(`${field}.service.name`)]),
    ...(name || number
      ? []
      : [requiredValue(`${field}.service.port`, 'port name or number is required')]),
  ];
}
