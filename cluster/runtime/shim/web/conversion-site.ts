import { handleReview } from './handle-review.ts';
import type { Site } from './site.ts';

type Fields = Readonly<Record<string, unknown>>;

interface ConversionRequest {
  readonly uid: string;
  readonly desiredAPIVersion: string;
  readonly objects: readonly Fields[];
}

const group = 'stable.example.com';

/**
 * Implements `agnhost crd-conversion-webhook`. An object has a `hostPort` in v1, and a `host` and
 * `port` in v2.
 * Upstream: kubernetes test/images/agnhost/crd-conversion-webhook/converter.
 */
export const conversionSite: Site = async (request) => {
  const { pathname } = new URL(request.url ?? '/', 'https://agnhost');
  if (pathname === '/readyz') return { body: 'ok' };
  if (pathname !== '/crdconvert') return { status: 404, body: '404 page not found\n' };
  return handleReview(request, ({ desiredAPIVersion, objects }: ConversionRequest) =>
    convertAll(objects, desiredAPIVersion),
  );
};

function convertAll(objects: readonly Fields[], to: string): object {
  try {
    const convertedObjects = objects.map((each) => ({ ...convert(each, to), apiVersion: to }));
    return { convertedObjects, result: { status: 'Success' } };
  } catch (error) {
    return { result: { status: 'Failure', message: (error as Error).message } };
  }
}

function convert(object: Fields, to: string): Fields {
  const { apiVersion: from } = object;
  if (from === to)
    throw new Error(`conversion from a version to itself should not call the webhook: ${to}`);
  if (from === `${group}/v1` && to === `${group}/v2`) return splitHostPort(object);
  if (from === `${group}/v2` && to === `${group}/v1`) return joinHostPort(object);
  const unexpected = from === `${group}/v1` || from === `${group}/v2` ? to : from;
  throw new Error(`unexpected conversion version ${JSON.stringify(unexpected)}`);
}

function splitHostPort({ hostPort, ...object }: Fields): Fields {
  if (hostPort === undefined) return object;
  const [host, port, ...extra] = String(hostPort).split(':');
  if (port === undefined || extra.length > 0)
    throw new Error(`invalid hostPort value \`${hostPort}\``);
  return { ...object, host, port };
}

function joinHostPort({ host, port, ...object }: Fields): Fields {
  if (host === undefined && port === undefined) return object;
  return { ...object, hostPort: `${host ?? ''}:${port ?? ''}` };
}
