import { existsSync, rmSync } from 'node:fs';
import { keyOf, type NetworkPolicy, type Stored } from 'course/kit';
import { enforcesNetworkPolicies } from '../runtime/network/firewall.ts';
import type { AdminClient } from '../supervisor/admin-client.ts';
import { replaceFile } from '../supervisor/store/replace-file.ts';

const url = '/apis/networking.k8s.io/v1/networkpolicies';
const maxListedNames = 5;

/** Watches NetworkPolicies and, after each change, reports whether there are any to enforce. */
export async function watchNetworkPolicies(
  client: AdminClient,
  onChange: (hasPolicies: boolean) => void,
): Promise<void> {
  if (!enforcesNetworkPolicies()) return;
  const keys = new Set<string>();
  for await (const { type, object } of client.watch<Stored<NetworkPolicy>>(url)) {
    if (type === 'DELETED') keys.delete(keyOf(object));
    else keys.add(keyOf(object));
    onChange(keys.size > 0);
  }
}

/**
 * Returns the warning that `cluster up` prints about policies that weren't enforced the last time
 * the cluster ran. The marker file exists if they were.
 */
export async function getEnforcementWarnings(
  client: AdminClient,
  markerPath: string,
): Promise<string[]> {
  const isEnforced = enforcesNetworkPolicies();
  if (!isEnforced) rmSync(markerPath, { force: true });
  if (!isEnforced || existsSync(markerPath)) return [];
  try {
    const { items } = await client.get<{ items: Stored<NetworkPolicy>[] }>(url);
    replaceFile(markerPath, '');
    return items.length > 0 ? [formatEnforcementWarning(items.map(keyOf))] : [];
  } catch {
    // A cluster with a broken part or a full disk must still start. The next start prints the
    // warning.
    return [];
  }
}

function formatEnforcementWarning(keys: readonly string[]): string {
  const more = keys.length > maxListedNames ? ` and ${keys.length - maxListedNames} more` : '';
  const names = `${keys.slice(0, maxListedNames).join(', ')}${more}`;
  return `This cluster now enforces NetworkPolicies instead of just storing them, so these policies may block traffic: ${names}. If a connection hangs, check them with \`kubectl describe networkpolicies -A\`.`;
}
