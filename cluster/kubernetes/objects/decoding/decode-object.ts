import { ApiError, badRequest } from 'course/kit';
import type { ApiType } from '#apimachinery';
import { findKindType } from '#apimachinery';
import { checkObject, type DecodedObject, type FieldValidation } from './check-object.ts';
import { type ParsedBody, parseBody } from './parse-body.ts';
import { summarizeBody } from './summarize-body.ts';
import { apiVersionOf, formatGoType, formatInternalType, kindOf, versionOf } from './type-names.ts';

/** A request body that contains an object. */
export interface ObjectRequest {
  readonly contentType: string;
  /** A binary string, with one character per byte. */
  readonly body: string;
  readonly validation: FieldValidation;
}

/**
 * Decodes the object in a request body. `type` is the type that the URL implies. Without it, the
 * body's `apiVersion` and `kind` determine the type. The result always has both fields, and a
 * custom resource is left as it was sent. Throws ApiError 400 or 415.
 * Upstream: apiserver pkg/endpoints/handlers/create.go.
 */
export function decodeObject(request: ObjectRequest, type: ApiType | undefined): DecodedObject {
  const { contentType, body, validation } = request;
  const expectedKind = type && kindOf(type);
  const parsed = orBadRequest(
    () => parseBody(contentType, body),
    (reason) => {
      const typeHint = expectedKind ? ` (must be of type ${expectedKind})` : '';
      return `the object provided is unrecognized${typeHint}: ${reason} (${summarizeBody(body)})`;
    },
  );
  const typeMeta = defaultTypeMeta(parsed, type);
  if (!typeMeta.kind) throw badRequest(`Object 'Kind' is missing in '${body}'`);
  if (!typeMeta.apiVersion) throw badRequest(`Object 'apiVersion' is missing in '${body}'`);
  return orBadRequest(
    () => {
      const sentType = findSentType(typeMeta, type);
      const fields = { ...parsed.read(sentType), ...typeMeta };
      return checkObject(fields, sentType, validation, parsed.duplicateKeys);
    },
    (reason) => {
      const version = JSON.stringify(versionOf(typeMeta.apiVersion));
      return `${typeMeta.kind} in version ${version} cannot be handled as a ${expectedKind ?? typeMeta.kind}: ${reason}`;
    },
  );
}

type TypeMeta = Pick<ParsedBody, 'apiVersion' | 'kind'>;

/** Defaults a missing `apiVersion` or `kind` from the URL's type. */
function defaultTypeMeta({ apiVersion, kind }: TypeMeta, type: ApiType | undefined): TypeMeta {
  const defaultApiVersion = type ? apiVersionOf(type) : '';
  return {
    // The `meta` kinds belong to every group.
    apiVersion: apiVersion || defaultApiVersion.replace('meta/', ''),
    kind: kind || (type ? kindOf(type) : ''),
  };
}

function findSentType(
  { apiVersion, kind }: TypeMeta,
  type: ApiType | undefined,
): ApiType | undefined {
  const sentType = findKindType(apiVersion, kind);
  if (!type || sentType === type) return sentType;
  if (!sentType && !(kind === kindOf(type) && isRetired(apiVersion)))
    throw new Error(
      `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} in scheme "pkg/api/legacyscheme/scheme.go:30"`,
    );
  const expected = apiVersionOf(type);
  if (kind === kindOf(type))
    throw badRequest(
      `the API version in the data (${apiVersion}) does not match the expected API version (${expected})`,
    );
  throw new Error(
    `converting (${formatGoType(sentType!.name)}) to (${formatInternalType(type)}): unknown conversion`,
  );
}

/**
 * Detects beta versions, which old manifests still use. Upstream recognizes them but no longer
 * serves them.
 */
function isRetired(apiVersion: string): boolean {
  return /^[\w.]+\/v[12]beta[123]$/.test(apiVersion);
}

/** Runs `read` and converts any error other than an ApiError to a 400. */
function orBadRequest<T>(read: () => T, formatMessage: (reason: string) => string): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof ApiError ? error : badRequest(formatMessage((error as Error).message));
  }
}
