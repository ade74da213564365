import type { FieldError, Webhook } from 'course/kit';
import { invalidValue, requiredValue } from '#apimachinery';
import { dnsSubdomain } from './fields/text-formats.ts';

type ClientConfig = Webhook['clientConfig'];

/** What is wrong with the address of a webhook. Upstream: apiserver pkg/util/webhook/validation.go. */
export function checkClientConfig(field: string, { url, service }: ClientConfig): FieldError[] {
  if (service && url === undefined) return checkService(`${field}.service`, service);
  if (!service && url !== undefined) return checkUrl(`${field}.url`, url);
  return [requiredValue(field, 'exactly one of url or service is required')];
}

const urlParts =
  /^(?:([a-z][\w+.-]*):)?(?:\/\/(?:([^/?#]*)@)?([^/?#]*))?[^?#]*(?:\?([^#]*))?(?:#(.*))?$/is;

function checkUrl(field: string, url: string): FieldError[] {
  const [, scheme = '', user, host = '', query, fragment] = urlParts.exec(url) ?? [];
  const form = '; desired format: https://host[/path]';
  const rules = [
    [scheme.toLowerCase() !== 'https', scheme, `'https' is the only allowed URL scheme${form}`],
    [!host, host, `host must be specified${form}`],
    [user !== undefined, user, 'user information is not permitted in the URL'],
    [fragment, fragment, 'fragments are not permitted in the URL'],
    [query, query, 'query parameters are not permitted in the URL'],
  ] as const;
  return rules.flatMap(([isBroken, value, text]) =>
    isBroken ? invalidValue(field, value, text) : [],
  );
}

function checkService(
  field: string,
  { name, namespace, port = 443, path = '' }: NonNullable<ClientConfig['service']>,
): FieldError[] {
  const range = 'port is not valid: must be between 1 and 65535, inclusive';
  return [
    ...(name ? [] : [requiredValue(`${field}.name`)]),
    ...(namespace ? [] : [requiredValue(`${field}.namespace`)]),
    ...(port < 1 || port > 65535 ? [invalidValue(`${field}.port`, port, range)] : []),
    ...findPathProblems(path).map((text) => invalidValue(`${field}.path`, path, text)),
  ];
}

function findPathProblems(path: string): string[] {
  if (path === '' || path === '/') return [];
  const segments = path.slice(1).replace(/\/$/, '').split('/');
  return [
    ...(path.startsWith('/') ? [] : ["must start with a '/'"]),
    ...segments.flatMap((segment, i) =>
      segment
        ? dnsSubdomain(segment).map((text) => `segment[${i}]: ${text}`)
        : `segment[${i}] may not be empty`,
    ),
  ];
}
