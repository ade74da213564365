import { existsSync, rmSync } from 'node:fs';
import { keyOf, type NetworkPolicy, type Stored } from 'course/kit';
import { enforcesNetworkPolicies } from '../runtime/network/firewall.ts';
import type { AdminClient } from '../supervisor/admin-client.ts';
import { replaceFile } from '../supervisor/store/replace-file.ts';

const url = '/apis/networking.k8s.io/v1/networkpolicies';
const mostNames = 5;

/** Tells whether there is a policy to enforce, whenever one has changed. */
export async function followPolicies(
  client: AdminClient,
  isClosed: () => boolean,
  tell: (hasPolicies: boolean) => void,
): Promise<void> {
  if (!enforcesNetworkPolicies()) return;
  const keys = new Set<string>();
  for await (const { type, object } of client.watch<Stored<NetworkPolicy>>(url, isClosed)) {
    if (type === 'BOOKMARK' || type === 'ERROR') continue;
    if (type === 'DELETED') keys.delete(keyOf(object));
    else keys.add(keyOf(object));
    tell(keys.size > 0);
  }
}

/** What `up` says of policies that had no effect when the cluster ran last. The file `mark` exists if they had. */
export async function announcePolicies(client: AdminClient, mark: string): Promise<string[]> {
  const isEnforced = enforcesNetworkPolicies();
  if (!isEnforced) rmSync(mark, { force: true });
  if (!isEnforced || existsSync(mark)) return [];
  try {
    const { items } = await client.get<{ items: Stored<NetworkPolicy>[] }>(url);
    replaceFile(mark, '');
    return items.length > 0 ? [tellEnforced(items.map(keyOf))] : [];
  } catch {
    // A cluster with a broken part or a full disk must still start. The next start says it.
    return [];
  }
}

function tellEnforced(keys: readonly string[]): string {
  const more = keys.length > mostNames ? ` and ${keys.length - mostNames} more` : '';
  const names = `${keys.slice(0, mostNames).join(', ')}${more}`;
  return `This cluster now enforces NetworkPolicies instead of just storing them, so these policies may block traffic: ${names}. If a connection hangs, check them with \`kubectl describe networkpolicies -A\`.`;
}
