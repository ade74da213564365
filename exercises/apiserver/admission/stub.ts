import {
  type AdmissionPlugin,
  type AdmissionRequest,
  ApiError,
  badRequest,
  deepEqual,
  NoAnswerError,
  NotImplemented,
  type Unstructured,
} from 'course/kit';

/** A request that includes an object. */
export type ObjectRequest = AdmissionRequest & { readonly object: Unstructured };

/**
 * Returns the object as modified by the plugins. Throws whatever they throw.
 *
 * Upstream: apiserver v0.32, pkg/admission/chain.go (Admit) and plugin/webhook/mutating/dispatcher.go.
 * https://github.com/kubernetes/apiserver/blob/v0.32.0/pkg/admission/chain.go
 * https://github.com/kubernetes/apiserver/blob/v0.32.0/pkg/admission/plugin/webhook/mutating/dispatcher.go
 */
export function changeObject(
  plugins: readonly AdmissionPlugin[],
  request: ObjectRequest,
): Unstructured {
  // TODO step 1, Mutating plugins (rules 1 to 3).
  // TODO step 2, Reinvocation (rules 4 and 5).
  // TODO step 4, Failure policy and dry runs (rules 8 to 10).
  throw new NotImplemented('step 1: changeObject');
}

/**
 * Runs the validating plugins on a request. Throws whatever they throw.
 *
 * Upstream: apiserver v0.32, pkg/admission/chain.go (Validate) and plugin/webhook/validating/dispatcher.go.
 * https://github.com/kubernetes/apiserver/blob/v0.32.0/pkg/admission/chain.go
 * https://github.com/kubernetes/apiserver/blob/v0.32.0/pkg/admission/plugin/webhook/validating/dispatcher.go
 */
export function checkObject(plugins: readonly AdmissionPlugin[], request: AdmissionRequest): void {
  // TODO step 3, Validating plugins (rules 6 and 7).
  // TODO step 4, Failure policy and dry runs (rules 8 to 10).
  throw new NotImplemented('step 3: checkObject');
}

// Provided: the errors that the client sees.

/** 400: the plugin has side effects, so it can't be called in a dry run. */
function refuseDryRun({ name }: AdmissionPlugin): ApiError {
  return badRequest(`admission webhook ${JSON.stringify(name)} does not support dry run`);
}

/** 500: a required plugin didn't respond. */
function refuseSilence({ name }: AdmissionPlugin, { message }: Error): ApiError {
  const text = `failed calling webhook ${JSON.stringify(name)}: ${message}`;
  return new ApiError({
    code: 500,
    reason: 'InternalError',
    message: `Internal error occurred: ${text}`,
    details: { causes: [{ message: text }] },
  });
}
