import { answerReview } from './answer-review.ts';
import type { Site } from './site.ts';

type Fields = Readonly<Record<string, unknown>>;

interface Asked {
  readonly uid: string;
  readonly desiredAPIVersion: string;
  readonly objects: readonly Fields[];
}

const group = 'stable.example.com';

/**
 * The webhook of `agnhost crd-conversion-webhook`: in v1 an object has a `hostPort`, in v2 a `host` and a `port`.
 * Upstream: kubernetes test/images/agnhost/crd-conversion-webhook/converter.
 */
export const conversionSite: Site = async (request) => {
  const { pathname } = new URL(request.url ?? '/', 'https://agnhost');
  if (pathname === '/readyz') return { body: 'ok' };
  if (pathname !== '/crdconvert') return { status: 404, body: '404 page not found\n' };
  return answerReview(request, ({ desiredAPIVersion, objects }: Asked) =>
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
  if (from === `${group}/v1` && to === `${group}/v2`) return splitPlace(object);
  if (from === `${group}/v2` && to === `${group}/v1`) return joinPlace(object);
  const wrong = from === `${group}/v1` || from === `${group}/v2` ? to : from;
  throw new Error(`unexpected conversion version ${JSON.stringify(wrong)}`);
}

function splitPlace({ hostPort, ...object }: Fields): Fields {
  if (hostPort === undefined) return object;
  const [host, port, ...more] = String(hostPort).split(':');
  if (port === undefined || more.length > 0)
    throw new Error(`invalid hostPort value \`${hostPort}\``);
  return { ...object, host, port };
}

function joinPlace({ host, port, ...object }: Fields): Fields {
  if (host === undefined && port === undefined) return object;
  return { ...object, hostPort: `${host ?? ''}:${port ?? ''}` };
}
