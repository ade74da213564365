import type { DeviceRequest, ExactDeviceRequest } from 'course/kit';

/** One way to satisfy a request, under the name that an allocation uses for it. */
export type Alternative = ExactDeviceRequest & { readonly name: string };

/** Lists the ways to satisfy a request, in order of preference. */
export function listAlternatives({
  name,
  exactly,
  firstAvailable = [],
}: DeviceRequest): Alternative[] {
  if (exactly) return [{ ...exactly, name }];
  return firstAvailable.map((each) => ({ ...each, name: `${name}/${each.name}` }));
}

/**
 * Reports whether a constraint or a configuration covers an alternative. It can name the
 * alternative or its request, and covers everything if it names nothing.
 */
export function appliesTo(
  { requests = [] }: { readonly requests?: readonly string[] },
  name: string,
): boolean {
  return (
    requests.length === 0 || requests.some((each) => each === name || name.startsWith(`${each}/`))
  );
}
