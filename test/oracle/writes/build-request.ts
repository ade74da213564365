import { readPath, type Tree } from '../changes.ts';
import type { Request } from '../server.ts';
import type { Kind } from './kind.ts';
import { addLastApplied, createApplyPatch, createMigrationPatch } from './kubectl.ts';
import { mergeTrees } from './patches.ts';
import { encodeProtobuf } from './protobuf.ts';
import type { Write } from './sequence.ts';

export const namespace = 'writes';

/** The object that a sequence writes to. */
export interface Target {
  readonly kind: Kind;
  readonly name: string;
}

type Endpoint = Pick<Write, 'apiVersion' | 'subresource'>;

const mediaTypes = {
  json: 'application/json',
  protobuf: 'application/vnd.kubernetes.protobuf',
  apply: 'application/apply-patch+yaml',
  'merge-patch': 'application/merge-patch+json',
  'strategic-patch': 'application/strategic-merge-patch+json',
  'json-patch': 'application/json-patch+json',
};

/** What `$uid` and `$resourceVersion` stand for while the object doesn't exist. */
const missingMetadata = { uid: 'eeeeeeee-eeee-4eee-8eee-eeeeeeeeeeee', resourceVersion: '1' };

export function getCollectionUrl(kind: Kind, apiVersion = kind.apiVersions[0]): string {
  const root = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`;
  return `${root}/namespaces/${namespace}/${kind.name.toLowerCase()}s`;
}

export function getObjectUrl({ kind, name }: Target, endpoint: Endpoint = {}): string {
  const url = `${getCollectionUrl(kind, endpoint.apiVersion)}/${name}`;
  return endpoint.subresource ? `${url}/${endpoint.subresource}` : url;
}

/** Returns the request for a write. `current` is what a GET of the same endpoint returns. */
export function buildRequest(target: Target, write: Write, current: Tree | undefined): Request {
  const { method, format, body } = describeWrite(target, write, current);
  const { uid, resourceVersion } = (readPath(current, 'metadata') ?? missingMetadata) as Tree;
  const json = JSON.stringify(body)
    .replaceAll('$uid', `${uid}`)
    .replaceAll('$resourceVersion', `${resourceVersion}`);
  const path =
    method === 'POST'
      ? getCollectionUrl(target.kind, write.apiVersion)
      : getObjectUrl(target, write);
  return {
    method,
    url: method === 'DELETE' ? path : `${path}?${buildQuery(write)}`,
    headers: { 'content-type': mediaTypes[write.protobuf ? 'protobuf' : format] },
    body: write.protobuf ? encodeProtobuf(JSON.parse(json)) : json,
  };
}

function buildQuery({ manager, force, dryRun, fieldValidation }: Write): URLSearchParams {
  return new URLSearchParams({
    fieldManager: manager,
    ...(force && { force: 'true' }),
    ...(dryRun && { dryRun: 'All' }),
    ...(fieldValidation && { fieldValidation }),
  });
}

function describeWrite(
  { kind, name }: Target,
  write: Write,
  current: Tree | undefined,
): { method: string; format: keyof typeof mediaTypes; body: unknown } {
  const { verb, apiVersion = kind.apiVersions[0] } = write;
  const body = write.body as Tree;
  const type =
    write.subresource === 'scale'
      ? { apiVersion: 'autoscaling/v1', kind: 'Scale' }
      : { apiVersion, kind: kind.name };
  const manifest = mergeTrees({ ...type, metadata: { name, namespace } }, body);
  switch (verb) {
    case 'create':
      return { method: 'POST', format: 'json', body: manifest };
    case 'update':
      return { method: 'PUT', format: 'json', body: mergeTrees(current ?? {}, manifest) };
    case 'replace':
      return { method: 'PUT', format: 'json', body: manifest };
    case 'apply':
      return { method: 'PATCH', format: verb, body: manifest };
    case 'client-apply': {
      if (!current) return { method: 'POST', format: 'json', body: addLastApplied(manifest) };
      const format = kind.definition ? 'merge-patch' : 'strategic-patch';
      return {
        method: 'PATCH',
        format,
        body: createApplyPatch(manifest, current, !kind.definition),
      };
    }
    case 'migrate':
      return { method: 'PATCH', format: 'json-patch', body: createMigrationPatch(current ?? {}) };
    case 'delete': {
      const options = { apiVersion: 'v1', kind: 'DeleteOptions', ...body };
      const dryRun = write.dryRun ? ['All'] : undefined;
      return { method: 'DELETE', format: 'json', body: { ...options, dryRun } };
    }
    default:
      return { method: 'PATCH', format: verb, body };
  }
}
