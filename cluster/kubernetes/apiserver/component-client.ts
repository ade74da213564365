import type { ResourceName, ResourceTypes, StoredResource } from 'course/kit';
import { RelayClient } from '#kubernetes-logic';
import { isWebhookPending } from './admission/external-calls.ts';

/**
 * The client of a component in this process. A real component waits for a webhook, where ours gets
 * an error and retries, so that error must not end up in a condition such as `ReplicaFailure`. It
 * would hide the webhook's real response, because a condition keeps its first message.
 */
export class ComponentClient extends RelayClient {
  override updateStatus<R extends ResourceName>(
    resource: R,
    object: ResourceTypes[R],
  ): StoredResource<R> {
    const status = (object as { status?: { conditions?: unknown } } | undefined)?.status;
    if (!Array.isArray(status?.conditions) || !status.conditions.some(isPending))
      return super.updateStatus(resource, object);
    const conditions = status.conditions.filter((condition) => !isPending(condition));
    return super.updateStatus(resource, { ...object, status: { ...status, conditions } });
  }
}

function isPending(condition: { readonly message?: unknown } | null): boolean {
  return isWebhookPending(String(condition?.message));
}
