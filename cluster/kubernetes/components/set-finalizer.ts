import type { Client, ResourceName, Stored } from 'course/kit';

/** Adds or removes a finalizer, and skips the write if nothing would change. */
export function setFinalizer(
  client: Client,
  resource: ResourceName,
  { metadata }: Stored,
  finalizer: string,
  shouldHave: boolean,
): void {
  const { uid, namespace = '', name, finalizers: current = [] } = metadata;
  if (current.includes(finalizer) === shouldHave) return;
  const others = current.filter((each) => each !== finalizer);
  const finalizers = shouldHave ? [...others, finalizer] : others;
  const patch = { metadata: { uid, finalizers } };
  client.patch(resource, namespace, name, { type: 'merge', patch });
}
