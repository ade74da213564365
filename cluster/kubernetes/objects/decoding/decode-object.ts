import { ApiError, badRequest } from 'course/kit';
import type { ApiType } from '#apimachinery';
import { findKindType } from '#apimachinery';
import { checkObject, type DecodedObject, type FieldValidation } from './check-object.ts';
import { type OpenBody, openBody } from './open-body.ts';
import { summarizeBody } from './summarize-body.ts';
import { apiVersionOf, kindOf, nameInternalType, nameType, versionOf } from './type-words.ts';

/** A body with an object in it. */
export interface ObjectRequest {
  readonly contentType: string;
  /** One character a byte. */
  readonly body: string;
  readonly validation: FieldValidation;
}

/**
 * Reads the object in a body. `type` is what the URL asks for. Without one, the object says itself what it is: its `apiVersion`
 * and `kind` are there afterwards. A custom resource stays as it was sent. Throws ApiError 400 and 415.
 * Upstream: apiserver pkg/endpoints/handlers/create.go.
 */
export function decodeObject(request: ObjectRequest, type: ApiType | undefined): DecodedObject {
  const { contentType, body, validation } = request;
  const wanted = type && kindOf(type);
  const opened = orRefuse(
    () => openBody(contentType, body),
    (why) => {
      const must = wanted ? ` (must be of type ${wanted})` : '';
      return `the object provided is unrecognized${must}: ${why} (${summarizeBody(body)})`;
    },
  );
  const sent = fillKind(opened, type);
  if (!sent.kind) throw badRequest(`Object 'Kind' is missing in '${body}'`);
  if (!sent.apiVersion) throw badRequest(`Object 'apiVersion' is missing in '${body}'`);
  return orRefuse(
    () => {
      const found = findSentType(sent, type);
      const fields = { ...opened.read(found), ...sent };
      return checkObject(fields, found, validation, opened.repeated);
    },
    (why) => {
      const version = JSON.stringify(versionOf(sent.apiVersion));
      return `${sent.kind} in version ${version} cannot be handled as a ${wanted ?? sent.kind}: ${why}`;
    },
  );
}

type Kind = Pick<OpenBody, 'apiVersion' | 'kind'>;

/** What the client left out is what the URL says. */
function fillKind({ apiVersion, kind }: Kind, type: ApiType | undefined): Kind {
  const own = type ? apiVersionOf(type) : '';
  return {
    // Every group has the kinds of `meta`.
    apiVersion: apiVersion || own.replace('meta/', ''),
    kind: kind || (type ? kindOf(type) : ''),
  };
}

function findSentType({ apiVersion, kind }: Kind, type: ApiType | undefined): ApiType | undefined {
  const found = findKindType(apiVersion, kind);
  if (!type || found === type) return found;
  if (!found && !(kind === kindOf(type) && isRetired(apiVersion)))
    throw new Error(
      `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} in scheme "pkg/api/legacyscheme/scheme.go:30"`,
    );
  const expected = apiVersionOf(type);
  if (kind === kindOf(type))
    throw badRequest(
      `the API version in the data (${apiVersion}) does not match the expected API version (${expected})`,
    );
  throw new Error(
    `converting (${nameType(found!.name)}) to (${nameInternalType(type)}): unknown conversion`,
  );
}

/** The real server still knows the versions that it no longer serves, and old manifests have them. */
function isRetired(apiVersion: string): boolean {
  return /^[\w.]+\/v[12]beta[123]$/.test(apiVersion);
}

/** Whatever cannot be read is a 400. */
function orRefuse<T>(read: () => T, tell: (why: string) => string): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof ApiError ? error : badRequest(tell((error as Error).message));
  }
}
