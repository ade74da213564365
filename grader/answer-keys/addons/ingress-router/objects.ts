import type { Ingress, IngressClass, IngressServiceBackend, Service } from 'course/kit';
import type { Rule } from '#exercise/addons/ingress-router';

/** Two IngressClasses: `public` belongs to the learner's router, and `office` to another one. */
export const classes: IngressClass[] = [
  { metadata: { name: 'public' }, spec: { controller: 'course.example/router' } },
  { metadata: { name: 'office' }, spec: { controller: 'office.example/router' } },
];

interface IngressOptions {
  readonly namespace?: string;
  /** The minute of the creation timestamp. A lower value makes an older Ingress. */
  readonly minute?: number;
  /** An empty string omits the class. */
  readonly className?: string;
}

/**
 * Builds an Ingress with one rule per line, such as `Exact shop.example/cart web:80`, or
 * `Prefix /cart web:http` without a host. The line `default web:80` sets the default backend.
 */
export function ingress(
  name: string,
  lines: readonly string[],
  { namespace = 'default', minute = 0, className = 'public' }: IngressOptions = {},
): Ingress {
  const creationTimestamp = `2026-12-21T08:${String(minute).padStart(2, '0')}:00Z`;
  const isDefault = (line: string) => line.startsWith('default ');
  const fallback = lines.find(isDefault);
  return {
    metadata: { namespace, name, creationTimestamp },
    spec: {
      ...(className && { ingressClassName: className }),
      ...(fallback && { defaultBackend: { service: parseBackend(fallback.slice(8)) } }),
      rules: lines.filter((line) => !isDefault(line)).map(ingressRule),
    },
  };
}

function ingressRule(line: string) {
  const [match, backendText = ''] = splitAtLastSpace(line);
  const { host, path, pathType } = parseMatch(match);
  const paths = [{ path, pathType, backend: { service: parseBackend(backendText) } }];
  return { ...(host && { host }), http: { paths } };
}

function splitAtLastSpace(line: string): [string, string] {
  const space = line.lastIndexOf(' ');
  return [line.slice(0, space), line.slice(space + 1)];
}

function parseBackend(text: string): IngressServiceBackend {
  const [name = '', port = '80'] = text.split(':');
  return { name, port: Number(port) ? { number: Number(port) } : { name: port } };
}

/** Parses `Exact shop.example/cart`. */
function parseMatch(text: string): Pick<Rule, 'host' | 'path' | 'pathType'> {
  const [, pathType = '', host = '', path = ''] = /^(\w+) ([^/]*)(.*)$/.exec(text) ?? [];
  return { pathType, host, path };
}

/** Builds an Ingress with only metadata, for tests in which just its name and age matter. */
export function owner(name: string, minute = 0): Ingress {
  const { metadata } = ingress(name, [], { minute });
  return metadata ? { metadata } : {};
}

/**
 * Builds a rule from text such as `Exact shop.example/cart`. The text is also used as the name of
 * its Service.
 */
export function rule(text: string, parent = owner('shop')): Rule {
  return { ingress: parent, ...parseMatch(text), service: { name: text, port: { number: 80 } } };
}

/** Builds a Service in the default namespace: `service('web', 'http:80', 'admin:8080')`. */
export function service(name: string, ...ports: string[]): Service {
  return serviceIn('default', name, ...ports);
}

export function serviceIn(namespace: string, name: string, ...ports: string[]): Service {
  return {
    metadata: { namespace, name },
    spec: {
      ports: ports.map((text) => {
        const [name = '', port] = text.split(':');
        return { name, port: Number(port), targetPort: 3000 };
      }),
    },
  };
}

/** Parses a request such as `shop.example/cart?size=7`. */
export function request(text: string): { host: string; path: string } {
  const slash = text.indexOf('/');
  return { host: text.slice(0, slash), path: text.slice(slash) };
}

/** The Services that exist unless a test passes its own. */
export const web = service('web', 'http:80', 'admin:8080');
export const old = service('old', 'http:80');
