import type { Random } from 'course/kit';
import { type ApiRequest, names, tiers, type VersionHistory } from './request.ts';

type Variation = (request: ApiRequest, history: VersionHistory) => ApiRequest;

/** Ways to make a valid request invalid or unusual. */
const variations: readonly Variation[] = [
  (request) => ({ ...request, token: 'bob' }),
  (request) => ({ ...request, token: 'expired' }),
  (request) => ({ ...request, token: 'none' }),
  (request) => ({ ...request, replicas: -1 }),
  (request) => ({ ...request, replicas: 50 }),
  (request, history) => withVersion(request, history.previous(request.name) ?? request.version),
  (request) => ({ ...request, rival: request.verb !== 'list' }),
  (request) => ({ ...withVersion(request, undefined), rival: request.verb !== 'list' }),
];

/** Returns a random request. Half of them are plain, valid requests. */
export function randomRequest(random: Random, history: VersionHistory): ApiRequest {
  const valid = randomValidRequest(random, history);
  return random.intn(2) === 0 ? valid : pick(random, variations)(valid, history);
}

/** Returns a random request that passes every stage. */
export function randomValidRequest(random: Random, history: VersionHistory): ApiRequest {
  const name = pick(random, names);
  const latest = history.latest(name);
  const request = {
    ...({ token: 'ann', name, tier: pick(random, tiers), rival: false } as const),
    verb: latest ? pick(random, ['update', 'update', 'update', 'delete', 'list']) : 'create',
    replicas: pick(random, [3, 1, undefined]),
  } as const;
  return withVersion(request, latest);
}

/** Returns a copy of the request that specifies the given resourceVersion, or none. */
export function withVersion(
  { version: _, ...request }: ApiRequest,
  version: string | undefined,
): ApiRequest {
  return version === undefined ? request : { ...request, version };
}

function pick<const T>(random: Random, items: readonly T[]): T {
  return items[random.intn(items.length)]!;
}
