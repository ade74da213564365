import type { RequestInfo } from 'course/kit';
import type { Catalog } from '../apiserver/catalog/catalog.ts';
import { openApiDocument, openApiIndex } from '../objects/openapi/openapi.ts';
import { openApiV2Document } from '../objects/openapi/openapi-v2.ts';
import { answerObject } from './answers.ts';
import type { ApiBackend } from './api-backend.ts';
import { answerDiscovery } from './discovery/answer-discovery.ts';
import { answerIssuer } from './discovery/issuer.ts';
import type { WebAnswer, WebRequest } from './web-request.ts';

/** Which Kubernetes this is: clients choose by it what they can ask. */
const version = {
  major: '1',
  minor: '32',
  gitVersion: 'v1.32.0',
  gitCommit: '',
  gitTreeState: 'clean',
  buildDate: '2024-12-11T17:59:15Z',
  goVersion: '',
  compiler: 'node',
  platform: 'course',
};

/** Answers what is about no resource: discovery and version. Undefined for everything else. */
export function answerPath(
  { path, isResourceRequest }: RequestInfo,
  request: WebRequest,
  door: ApiBackend,
): WebAnswer | undefined {
  if (isResourceRequest) return undefined;
  const { catalog } = door;
  if (path === '/version' || path === '/version/') return answerObject(version);
  if (path === '/openapi/v2') return answerOldOpenApi(request, catalog);
  if (path.startsWith('/openapi/v3')) return answerOpenApi(path, catalog);
  return /^\/apis?(\/|$)/.test(path)
    ? answerDiscovery(path, request, catalog)
    : answerIssuer(path, door);
}

const gnostic = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';

/**
 * The document of the old version. In protobuf it describes nothing: kubectl reads that when version 3 does not know a kind, and then
 * says that there is no such kind. Without it, kubectl would complain of the document instead.
 */
function answerOldOpenApi({ headers }: WebRequest, catalog: Catalog): WebAnswer {
  if (!headers.accept?.join().includes('proto-openapi'))
    return answerObject(openApiV2Document(listVersions(catalog)));
  // The field `swagger` in protobuf: its number and type, its length, its text.
  return { status: 200, headers: { 'content-type': gnostic }, body: '\n\u{3}2.0' };
}

/** `/openapi/v3` lists the documents, `/openapi/v3/apis/apps/v1` is one. */
function answerOpenApi(path: string, catalog: Catalog): WebAnswer | undefined {
  const versions = listVersions(catalog);
  const [, , , ...rest] = path.split('/');
  if (rest.join('') === '')
    return answerObject(openApiIndex(versions.map(({ apiVersion }) => apiVersion)));
  const found = versions.find((each) => each.path === rest.join('/'));
  return found && answerObject(openApiDocument(found.apiVersion, found.resources));
}

function listVersions(catalog: Catalog) {
  return catalog.groupVersions().map(({ resources }) => {
    const { apiVersion } = resources[0]!;
    const path = `${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}`;
    return { apiVersion, resources, path };
  });
}
