/**
 * Wraps a function so that its module is imported on the first call, which keeps startup fast.
 * A static method passed here must not use `this`.
 */
// @__NO_SIDE_EFFECTS__
export function lazy<Args extends unknown[], Result>(
  load: () => Promise<(...args: Args) => Result>,
) {
  return async (...args: Args): Promise<Awaited<Result>> => await (await load())(...args);
}
