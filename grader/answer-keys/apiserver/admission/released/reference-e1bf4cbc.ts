import {
  type AdmissionPlugin,
  type AdmissionRequest,
  ApiError,
  badRequest,
  deepEqual,
  NoAnswerError,
  type Unstructured,
} from 'course/kit';

/** A request that brings an object. */
export type ObjectRequest = AdmissionRequest & { readonly object: Unstructured };

/**
 * Gives the object as the plugins want it. Throws what they throw.
 *
 * Settled by: apiserver v0.32, pkg/admission/chain.go (Admit) and plugin/webhook/mutating/dispatcher.go.
 */
export function changeObject(
  plugins: readonly AdmissionPlugin[],
  request: ObjectRequest,
): Unstructured {
  let { object } = request;
  /** How each plugin left the object, of those that were asked. */
  const left = new Map<AdmissionPlugin, Unstructured>();
  const ask = (plugin: AdmissionPlugin) => {
    const now = { ...request, object };
    if (!plugin.change || !plugin.handles(now)) return;
    object = askPlugin(plugin, now, () => plugin.change!(now)) ?? object;
    left.set(plugin, object);
  };
  for (const plugin of plugins) ask(plugin);
  for (const [plugin, before] of [...left])
    if (plugin.reinvocationPolicy === 'IfNeeded' && !deepEqual(object, before)) ask(plugin);
  return object;
}

/**
 * Has the plugins check a request. Throws what they throw.
 *
 * Settled by: apiserver v0.32, pkg/admission/chain.go (Validate) and plugin/webhook/validating/dispatcher.go.
 */
export function checkObject(plugins: readonly AdmissionPlugin[], request: AdmissionRequest): void {
  for (const plugin of plugins)
    if (plugin.check && plugin.handles(request))
      askPlugin(plugin, request, () => plugin.check!(request));
}

/** Undefined if the plugin is silent, and its silence means nothing. */
function askPlugin<T>(
  plugin: AdmissionPlugin,
  { dryRun }: AdmissionRequest,
  ask: () => T,
): T | undefined {
  const { sideEffects, failurePolicy } = plugin;
  const doesMore = sideEffects === 'Some' || sideEffects === 'Unknown';
  if (dryRun && doesMore) throw refuseDryRun(plugin);
  try {
    return ask();
  } catch (error) {
    if (!(error instanceof NoAnswerError)) throw error;
    if (failurePolicy === 'Ignore') return undefined;
    throw refuseSilence(plugin, error);
  }
}

// Given, finished: what the client is told.

/** 400: a plugin does more than answer, so it cannot be asked in a dry run. */
function refuseDryRun({ name }: AdmissionPlugin): ApiError {
  return badRequest(`admission webhook ${JSON.stringify(name)} does not support dry run`);
}

/** 500: a plugin that must answer is silent. */
function refuseSilence({ name }: AdmissionPlugin, { message }: Error): ApiError {
  const text = `failed calling webhook ${JSON.stringify(name)}: ${message}`;
  return new ApiError({
    code: 500,
    reason: 'InternalError',
    message: `Internal error occurred: ${text}`,
    details: { causes: [{ message: text }] },
  });
}
