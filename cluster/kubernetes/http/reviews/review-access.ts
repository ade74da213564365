import {
  badRequest,
  type FieldError,
  invalid,
  type SubjectAccessReview,
  type SubjectAccessReviewSpec,
  type SubjectRulesReviewStatus,
  type Unstructured,
  type User,
} from 'course/kit';
import { invalidValue } from '#apimachinery';
import { toRequestAttributes } from '../../apiserver/auth/request-attributes.ts';
import { invalidIf } from '../../apiserver/defaults-and-validation/fields/validators.ts';
import { normalizeEmptyFields } from '../../objects/empty-fields.ts';
import type { ApiCall } from '../api-call.ts';
import { decodeBody } from '../decode-body.ts';
import { normalizeMetadata } from '../objects/request-metadata.ts';
import { jsonResponse } from '../responses.ts';
import type { WebResponse } from '../web-request.ts';

type Review = Unstructured & SubjectAccessReview;

/** Handles a SelfSubjectAccessReview, which backs `kubectl auth can-i`. */
export function reviewOwnAccess(call: ApiCall): WebResponse {
  const review = decodeBody(call).object as Review;
  return respondToReview(call, review, call.user, []);
}

/**
 * Handles a SubjectAccessReview, which checks another user's access.
 * Upstream: kubernetes pkg/registry/authorization/subjectaccessreview/rest.go.
 */
export function reviewAccess(call: ApiCall): WebResponse {
  const review = normalizeMetadata(call, decodeBody(call).object) as Review;
  const { user = '', uid = '', groups = [], extra = {} } = review.spec ?? {};
  const missingSubject = invalidValue(
    'spec.user',
    '',
    'at least one of user or group must be specified',
  );
  const errors = user === '' && groups.length === 0 ? [missingSubject] : [];
  return respondToReview(
    call,
    review,
    { name: user, uid, groups, extra: extra as User['extra'] },
    errors,
  );
}

function respondToReview(
  call: ApiCall,
  review: Review,
  user: User,
  subjectErrors: FieldError[],
): WebResponse {
  const { kind, apiVersion, group } = call.resource;
  const errors = [
    ...validateAttributes(review),
    ...subjectErrors,
    ...validateScope(review, call.info.namespace),
  ];
  if (errors.length > 0) throw invalid({ group, kind: '' }, '', errors);
  const { resourceAttributes, nonResourceAttributes } = review.spec;
  const { allowed, reason } = call.apiserver.auth.authorize({
    ...toRequestAttributes(user, { version: '', ...resourceAttributes, ...nonResourceAttributes }),
    isResourceRequest: resourceAttributes !== undefined,
  });
  const status = { allowed, ...(reason && { reason }) };
  return jsonResponse(normalizeEmptyFields({ ...review, kind, apiVersion, status }), 201);
}

/**
 * Upstream, for this and `validateScope`: kubernetes
 * pkg/apis/authorization/validation/validation.go.
 */
function validateAttributes({ spec }: Review): FieldError[] {
  const { resourceAttributes, nonResourceAttributes } = spec ?? {};
  if (!resourceAttributes !== !nonResourceAttributes) return [];
  if (resourceAttributes)
    return [
      nonResourceAttributesError(
        spec,
        'cannot be specified in combination with resourceAttributes',
      ),
    ];
  const detail = 'exactly one of nonResourceAttributes or resourceAttributes must be specified';
  return [invalidValue('spec.resourceAttributes', null, detail)];
}

function validateScope({ metadata = {}, spec }: Review, namespace: string): FieldError[] {
  const { namespace: _, managedFields: __, ...others } = metadata;
  const detail = namespace ? 'must be empty except for namespace' : 'must be empty';
  const errors = invalidIf(Object.values(others).some(Boolean), 'metadata', metadata, detail);
  if (!namespace) return errors;
  const { resourceAttributes, nonResourceAttributes } = spec ?? {};
  const requestedNamespace = resourceAttributes ? (resourceAttributes.namespace ?? '') : namespace;
  if (requestedNamespace !== namespace)
    errors.push(
      invalidValue(
        'spec.resourceAttributes.namespace',
        requestedNamespace,
        'must match metadata.namespace',
      ),
    );
  if (nonResourceAttributes)
    errors.push(nonResourceAttributesError(spec, 'disallowed on this kind of request'));
  return errors;
}

function nonResourceAttributesError(
  { nonResourceAttributes: attributes }: SubjectAccessReviewSpec,
  detail: string,
): FieldError {
  return invalidValue(
    'spec.nonResourceAttributes',
    { Path: attributes?.path ?? '', Verb: attributes?.verb ?? '' },
    detail,
  );
}

/** Handles a SelfSubjectRulesReview, which backs `kubectl auth can-i --list`. */
export function reviewOwnRules(call: ApiCall): WebResponse {
  const { spec } = decodeBody(call).object as { spec?: { namespace?: string } };
  if (!spec?.namespace) throw badRequest('no namespace on request');
  const status: SubjectRulesReviewStatus = call.apiserver.auth.rulesFor(call.user, spec.namespace);
  const { kind, apiVersion } = call.resource;
  return jsonResponse({ kind, apiVersion, metadata: {}, spec: {}, status }, 201);
}
