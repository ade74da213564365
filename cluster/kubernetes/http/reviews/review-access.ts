import {
  badRequest,
  type FieldError,
  invalid,
  type RequestAttributes,
  type SubjectAccessReview,
  type SubjectAccessReviewSpec,
  type SubjectRulesReviewStatus,
  type Unstructured,
  type User,
} from 'course/kit';
import { invalidValue } from '#apimachinery';
import { writeEmptyFields } from '../../objects/empty-fields.ts';
import { answerObject } from '../answers.ts';
import type { ApiCall } from '../api-call.ts';
import { readSentObject } from '../bodies.ts';
import { normalizeMetadata } from '../objects/request-metadata.ts';
import type { WebAnswer } from '../web-request.ts';

type Review = Unstructured & SubjectAccessReview;

/** May I? `kubectl auth can-i`. */
export function reviewOwnAccess(call: ApiCall): WebAnswer {
  const review = readSentObject(call).object as Review;
  return answerReview(call, review, call.user, []);
}

/** May somebody else? Upstream: kubernetes pkg/registry/authorization/subjectaccessreview/rest.go. */
export function reviewAccess(call: ApiCall): WebAnswer {
  const review = normalizeMetadata(call, readSentObject(call).object) as Review;
  const { user = '', uid = '', groups = [], extra = {} } = review.spec ?? {};
  const nobody = invalidValue('spec.user', '', 'at least one of user or group must be specified');
  const errors = user === '' && groups.length === 0 ? [nobody] : [];
  return answerReview(
    call,
    review,
    { name: user, uid, groups, extra: extra as User['extra'] },
    errors,
  );
}

function answerReview(call: ApiCall, review: Review, user: User, ofUser: FieldError[]): WebAnswer {
  const { kind, apiVersion, group } = call.resource;
  const errors = [...checkWish(review), ...ofUser, ...checkPlace(review, call.info.namespace)];
  if (errors.length > 0) throw invalid({ group, kind: '' }, '', errors);
  const { allowed, reason } = call.door.guards.authorize(describeWish(review.spec, user));
  const status = { allowed, ...(reason && { reason }) };
  return answerObject(writeEmptyFields({ ...review, kind, apiVersion, status }), 201);
}

/** Upstream: kubernetes pkg/apis/authorization/validation/validation.go, as is `checkPlace`. */
function checkWish({ spec }: Review): FieldError[] {
  const { resourceAttributes, nonResourceAttributes } = spec ?? {};
  if (!resourceAttributes !== !nonResourceAttributes) return [];
  if (resourceAttributes)
    return [refusePath(spec, 'cannot be specified in combination with resourceAttributes')];
  const detail = 'exactly one of nonResourceAttributes or resourceAttributes must be specified';
  return [invalidValue('spec.resourceAttributes', null, detail)];
}

function checkPlace({ metadata = {}, spec }: Review, namespace: string): FieldError[] {
  const { namespace: _, managedFields: __, ...others } = metadata;
  const detail = namespace ? 'must be empty except for namespace' : 'must be empty';
  const errors = Object.values(others).some(Boolean)
    ? [invalidValue('metadata', metadata, detail)]
    : [];
  if (!namespace) return errors;
  const { resourceAttributes, nonResourceAttributes } = spec ?? {};
  const asked = resourceAttributes ? (resourceAttributes.namespace ?? '') : namespace;
  if (asked !== namespace)
    errors.push(
      invalidValue('spec.resourceAttributes.namespace', asked, 'must match metadata.namespace'),
    );
  if (nonResourceAttributes) errors.push(refusePath(spec, 'disallowed on this kind of request'));
  return errors;
}

function refusePath(
  { nonResourceAttributes: at }: SubjectAccessReviewSpec,
  detail: string,
): FieldError {
  return invalidValue(
    'spec.nonResourceAttributes',
    { Path: at?.path ?? '', Verb: at?.verb ?? '' },
    detail,
  );
}

function describeWish(spec: SubjectAccessReviewSpec, user: User): RequestAttributes {
  const { resourceAttributes: wanted, nonResourceAttributes: at } = spec;
  return {
    user,
    isResourceRequest: wanted !== undefined,
    path: at?.path ?? '',
    verb: wanted?.verb ?? at?.verb ?? '',
    apiPrefix: wanted?.group ? 'apis' : 'api',
    apiGroup: wanted?.group ?? '',
    apiVersion: wanted?.version ?? '',
    namespace: wanted?.namespace ?? '',
    resource: wanted?.resource ?? '',
    subresource: wanted?.subresource ?? '',
    name: wanted?.name ?? '',
  };
}

/** All that I may do in a namespace: `kubectl auth can-i --list`. */
export function reviewOwnRules(call: ApiCall): WebAnswer {
  const { spec } = readSentObject(call).object as { spec?: { namespace?: string } };
  if (!spec?.namespace) throw badRequest('no namespace on request');
  const status: SubjectRulesReviewStatus = call.door.guards.rulesFor(call.user, spec.namespace);
  const { kind, apiVersion } = call.resource;
  return answerObject({ kind, apiVersion, metadata: {}, spec: {}, status }, 201);
}
