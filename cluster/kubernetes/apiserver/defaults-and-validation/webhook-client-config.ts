import type { FieldError, Webhook } from 'course/kit';
import { invalidValue, requiredValue } from '#apimachinery';
import { dnsSubdomain } from './fields/text-formats.ts';
import { invalidIf, requiredIf } from './fields/validators.ts';

type ClientConfig = Webhook['clientConfig'];

/**
 * Validates a webhook's URL or Service reference.
 * Upstream: apiserver pkg/util/webhook/validation.go.
 */
export function validateClientConfig(path: string, { url, service }: ClientConfig): FieldError[] {
  if (service && url === undefined) return validateWebhookService(`${path}.service`, service);
  if (!service && url !== undefined) return validateWebhookUrl(`${path}.url`, url);
  return [requiredValue(path, 'exactly one of url or service is required')];
}

const urlPattern =
  /^(?:([a-z][\w+.-]*):)?(?:\/\/(?:([^/?#]*)@)?([^/?#]*))?[^?#]*(?:\?([^#]*))?(?:#(.*))?$/is;

function validateWebhookUrl(path: string, url: string): FieldError[] {
  const [, scheme = '', user, host = '', query, fragment] = urlPattern.exec(url) ?? [];
  const formatHint = '; desired format: https://host[/path]';
  return [
    ...invalidIf(
      scheme.toLowerCase() !== 'https',
      path,
      scheme,
      `'https' is the only allowed URL scheme${formatHint}`,
    ),
    ...invalidIf(!host, path, host, `host must be specified${formatHint}`),
    ...invalidIf(user !== undefined, path, user, 'user information is not permitted in the URL'),
    ...invalidIf(fragment, path, fragment, 'fragments are not permitted in the URL'),
    ...invalidIf(query, path, query, 'query parameters are not permitted in the URL'),
  ];
}

function validateWebhookService(
  path: string,
  { name, namespace, port = 443, path: urlPath = '' }: NonNullable<ClientConfig['service']>,
): FieldError[] {
  const portMessage = 'port is not valid: must be between 1 and 65535, inclusive';
  return [
    ...requiredIf(!name, `${path}.name`),
    ...requiredIf(!namespace, `${path}.namespace`),
    ...invalidIf(port < 1 || port > 65535, `${path}.port`, port, portMessage),
    ...findPathProblems(urlPath).map((message) => invalidValue(`${path}.path`, urlPath, message)),
  ];
}

function findPathProblems(path: string): string[] {
  if (path === '' || path === '/') return [];
  const segments = path.slice(1).replace(/\/$/, '').split('/');
  return [
    ...(path.startsWith('/') ? [] : ["must start with a '/'"]),
    ...segments.flatMap((segment, i) =>
      segment
        ? dnsSubdomain(segment).map((message) => `segment[${i}]: ${message}`)
        : `segment[${i}] may not be empty`,
    ),
  ];
}
