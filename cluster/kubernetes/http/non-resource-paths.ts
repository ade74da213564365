import type { RequestInfo } from 'course/kit';
import { kubernetesVersion } from '#apimachinery';
import type { Catalog } from '../apiserver/catalog/catalog.ts';
import { openApiDocument, openApiIndex } from '../objects/openapi/openapi.ts';
import { openApiV2Document } from '../objects/openapi/openapi-v2.ts';
import type { ApiBackend } from './api-backend.ts';
import { handleDiscovery } from './discovery/handle-discovery.ts';
import { handleIssuerDiscovery } from './discovery/issuer.ts';
import { jsonResponse } from './responses.ts';
import type { WebRequest, WebResponse } from './web-request.ts';

/** The Kubernetes version to report. Clients use it to decide which features are available. */
const version = {
  ...kubernetesVersion,
  emulationMajor: kubernetesVersion.major,
  emulationMinor: kubernetesVersion.minor,
  minCompatibilityMajor: kubernetesVersion.major,
  minCompatibilityMinor: String(Number(kubernetesVersion.minor) - 1),
  gitCommit: '',
  gitTreeState: 'clean',
  buildDate: '2025-12-11T01:26:27Z',
  goVersion: '',
  compiler: 'node',
  platform: 'course',
};

/**
 * Handles the non-resource paths for the version, OpenAPI, discovery and the token issuer. Returns
 * undefined for any other request.
 */
export function handleNonResourcePath(
  { path, isResourceRequest }: RequestInfo,
  request: WebRequest,
  apiserver: ApiBackend,
): WebResponse | undefined {
  if (isResourceRequest) return undefined;
  const { catalog } = apiserver;
  if (path === '/version' || path === '/version/') return jsonResponse(version);
  if (path === '/openapi/v2') return handleOpenApiV2(request, catalog);
  if (path.startsWith('/openapi/v3')) return handleOpenApiV3(path, catalog);
  return /^\/apis?(\/|$)/.test(path)
    ? handleDiscovery(path, request, catalog)
    : handleIssuerDiscovery(path, apiserver);
}

const openApiProtobufType = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';

/**
 * Serves the OpenAPI v2 document. The protobuf form is empty: kubectl falls back to it when v3
 * doesn't have a kind, and then reports that the kind doesn't exist. Without it, kubectl would
 * complain about the missing document instead.
 */
function handleOpenApiV2({ headers }: WebRequest, catalog: Catalog): WebResponse {
  if (!headers.accept?.join().includes('proto-openapi'))
    return jsonResponse(openApiV2Document(listVersions(catalog)));
  // The `swagger` field in protobuf: tag, length and value.
  return { status: 200, headers: { 'content-type': openApiProtobufType }, body: '\n\u{3}2.0' };
}

/**
 * Serves `/openapi/v3`, which lists the documents, and each document, such as
 * `/openapi/v3/apis/apps/v1`.
 */
function handleOpenApiV3(path: string, catalog: Catalog): WebResponse | undefined {
  const versions = listVersions(catalog);
  const [, , , ...rest] = path.split('/');
  if (rest.join('') === '')
    return jsonResponse(openApiIndex(versions.map(({ apiVersion }) => apiVersion)));
  const groupVersion = versions.find((each) => each.path === rest.join('/'));
  return (
    groupVersion && jsonResponse(openApiDocument(groupVersion.apiVersion, groupVersion.resources))
  );
}

function listVersions(catalog: Catalog) {
  return catalog.groupVersions().map(({ resources }) => {
    const { apiVersion } = resources[0]!;
    const path = `${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}`;
    return { apiVersion, resources, path };
  });
}
