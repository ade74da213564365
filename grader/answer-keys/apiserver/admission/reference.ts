import {
  type AdmissionPlugin,
  type AdmissionRequest,
  ApiError,
  badRequest,
  deepEqual,
  NoAnswerError,
  type Unstructured,
} from 'course/kit';

/** A request that includes an object. */
export type ObjectRequest = AdmissionRequest & { readonly object: Unstructured };

/**
 * Returns the object as modified by the plugins. Throws whatever they throw.
 *
 * Upstream: apiserver v0.32, pkg/admission/chain.go (Admit) and plugin/webhook/mutating/dispatcher.go.
 */
export function changeObject(
  plugins: readonly AdmissionPlugin[],
  request: ObjectRequest,
): Unstructured {
  let { object } = request;
  /** The object as each plugin that was called left it. */
  const lastOutput = new Map<AdmissionPlugin, Unstructured>();
  const runPlugin = (plugin: AdmissionPlugin) => {
    const now = { ...request, object };
    if (!plugin.change || !plugin.handles(now)) return;
    object = askPlugin(plugin, now, () => plugin.change!(now)) ?? object;
    lastOutput.set(plugin, object);
  };
  for (const plugin of plugins) runPlugin(plugin);
  for (const [plugin, before] of [...lastOutput])
    if (plugin.reinvocationPolicy === 'IfNeeded' && !deepEqual(object, before)) runPlugin(plugin);
  return object;
}

/**
 * Runs the validating plugins on a request. Throws whatever they throw.
 *
 * Upstream: apiserver v0.32, pkg/admission/chain.go (Validate) and plugin/webhook/validating/dispatcher.go.
 */
export function checkObject(plugins: readonly AdmissionPlugin[], request: AdmissionRequest): void {
  for (const plugin of plugins)
    if (plugin.check && plugin.handles(request))
      askPlugin(plugin, request, () => plugin.check!(request));
}

/** Returns undefined if the plugin doesn't respond and its failure policy is Ignore. */
function askPlugin<T>(
  plugin: AdmissionPlugin,
  { dryRun }: AdmissionRequest,
  runPlugin: () => T,
): T | undefined {
  const { sideEffects, failurePolicy } = plugin;
  const hasSideEffects = sideEffects === 'Some' || sideEffects === 'Unknown';
  if (dryRun && hasSideEffects) throw refuseDryRun(plugin);
  try {
    return runPlugin();
  } catch (error) {
    if (!(error instanceof NoAnswerError)) throw error;
    if (failurePolicy === 'Ignore') return undefined;
    throw refuseSilence(plugin, error);
  }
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
