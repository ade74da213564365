import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import {
  areCertificatesValid,
  createSigner,
  renewCertificates,
} from '../servers/certificates/certificates.ts';
import { chooseNetwork, reserveNetwork } from './choose-network.ts';
import type { ClusterFolder, ClusterSettings } from './cluster-folder.ts';
import { getFileIdentity, isCopyOf } from './file-identity.ts';

/** The settings to start a cluster with, and any warnings to show the user. */
export interface PreparedSettings {
  readonly settings: ClusterSettings;
  readonly remarks: readonly string[];
}

const defaultNodeCount = 2;

const warnings = {
  damaged:
    "Your cluster's settings were missing or corrupted, so they've been recreated. Open a new `npx course cluster shell`.",
  empty: "Your cluster's saved state is missing, so it's starting without your objects.",
  expired:
    'Your cluster has new certificates because the old ones were invalid or about to expire. If you copied its kubeconfig elsewhere, copy it again.',
};

/**
 * Loads a cluster's settings, or creates them for a new cluster with `nodes` nodes. The directory
 * must exist.
 * Renews the certificates if they aren't valid at `now`. A copied workspace also gets new ones, so
 * that clients can't mistake it for the original.
 */
export function prepareSettings(
  folder: ClusterFolder,
  nodes: number | undefined,
  now: number,
): PreparedSettings {
  const saved = folder.readSettings();
  if (!saved) {
    const remarks = existsSync(folder.state) ? [warnings.damaged] : [];
    return { settings: createSettings(folder, nodes ?? countNodes(folder)), remarks };
  }
  reserveNetwork(folder.path, saved.network ?? 0);
  const location = getFileIdentity(folder.path);
  const isCopy = saved.place !== undefined && isCopyOf(location, saved.place);
  const certificatesAreValid = areCertificatesValid(saved.certificates, now);
  const isEmpty = saved.ports.apiserver !== undefined && !existsSync(folder.state);
  return {
    settings: {
      ...saved,
      place: location,
      ...(isCopy && { name: folder.name, ports: {} }),
      certificates:
        isCopy || !certificatesAreValid
          ? renewCertificates(saved.certificates, now, saved.network)
          : // Clusters created by older versions have no signer.
            { ...saved.certificates, signer: saved.certificates.signer ?? createSigner(now) },
    },
    remarks: [
      ...(certificatesAreValid ? [] : [warnings.expired]),
      ...(isEmpty ? [warnings.empty] : []),
    ],
  };
}

function createSettings(folder: ClusterFolder, nodes: number): ClusterSettings {
  const settings = folder.createSettings(
    nodes,
    randomBytes(16).toString('hex'),
    chooseNetwork(folder.path),
  );
  return { ...settings, place: getFileIdentity(folder.path) };
}

/** Returns the previous node count of a cluster that lost its settings, or else the default. */
function countNodes({ nodes }: ClusterFolder): number {
  return (existsSync(nodes) && readdirSync(nodes).length) || defaultNodeCount;
}
