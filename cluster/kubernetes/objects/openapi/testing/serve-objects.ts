import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import {
  ApiError,
  type ApiResource,
  apiResources,
  type Client,
  notFound,
  type Patch,
  type ResourceName,
} from 'course/kit';
import { findResourceType } from '#apimachinery';
import { decodeObject } from '../../decoding/decode-object.ts';
import { openApiDocument, openApiIndex } from '../openapi.ts';

const resources: readonly ApiResource[] = Object.values(apiResources);
const groupVersions = [...new Set(resources.map(({ apiVersion }) => apiVersion))];

const patchTypes: Readonly<Record<string, Patch['type']>> = {
  'application/strategic-merge-patch+json': 'strategic',
  'application/merge-patch+json': 'merge',
};

/** Creates a minimal apiserver that supports kubectl's explain, create and apply. */
export function serveObjects(client: Client): Server {
  return createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk) => chunks.push(chunk));
    request.on('end', () => handleRequest(request, response, Buffer.concat(chunks), client));
  });
}

function handleRequest(
  request: IncomingMessage,
  response: ServerResponse,
  body: Buffer,
  client: Client,
) {
  const send = (status: number, object: unknown) => {
    response.writeHead(status, { 'content-type': 'application/json' });
    response.end(JSON.stringify(object));
  };
  try {
    const path = request.url!.replace(/\?.*/, '');
    send(200, getDiscoveryDocument(path) ?? handleObjectRequest(request, path, body, client));
  } catch (error) {
    if (error instanceof ApiError) send(error.code, error.status);
    else send(500, { message: String(error) });
  }
}

/** Serves the discovery and OpenAPI paths. Returns undefined for other paths. */
function getDiscoveryDocument(path: string): unknown {
  const apiVersion = path.replace(/^\/(openapi\/v3\/)?(api|apis)\//, '');
  const groupResources = resources.filter((resource) => resource.apiVersion === apiVersion);
  if (path === '/openapi/v3') return openApiIndex(groupVersions);
  if (path.startsWith('/openapi/v3/')) return openApiDocument(apiVersion, groupResources);
  if (path === '/api') return { kind: 'APIVersions', versions: ['v1'] };
  if (path === '/apis') return { kind: 'APIGroupList', groups: groupVersions.flatMap(listGroup) };
  if (groupResources.length === 0) return undefined;
  const verbs = ['get', 'list', 'create', 'patch'];
  const listed = groupResources.map(({ resource: name, kind, namespaced }) => ({
    name,
    kind,
    namespaced,
    verbs,
    singularName: kind.toLowerCase(),
  }));
  return { kind: 'APIResourceList', groupVersion: apiVersion, resources: listed };
}

function listGroup(groupVersion: string) {
  const [name, version] = groupVersion.split('/');
  return version ? [{ name, versions: [{ groupVersion, version }] }] : [];
}

function handleObjectRequest(
  request: IncomingMessage,
  path: string,
  bytes: Buffer,
  client: Client,
) {
  const [, namespace = '', resource = '', name = ''] =
    /^\/apis?\/(?:[^/]+\/)?v\w+(?:\/namespaces\/([^/]+)(?=\/))?\/([^/]+)(?:\/(.+))?$/.exec(path) ??
    [];
  if (!Object.hasOwn(apiResources, resource)) throw notFound({ group: '', resource }, name);
  const resourceName = resource as ResourceName;
  if (request.method === 'GET') return client.get(resourceName, namespace, name);
  const { 'content-type': contentType = '' } = request.headers;
  const type = patchTypes[contentType];
  if (type) {
    const patch = { type, patch: JSON.parse(bytes.toString()) } as Patch;
    return client.patch(resourceName, namespace, name, patch);
  }
  const sent = { contentType, body: bytes.toString('latin1'), validation: 'Strict' } as const;
  const { object } = decodeObject(sent, findResourceType(resourceName));
  return client.create(resourceName, object as never);
}
