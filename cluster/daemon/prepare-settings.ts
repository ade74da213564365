import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import {
  areCertificatesValid,
  createSigner,
  renewCertificates,
} from '../servers/certificates/certificates.ts';
import { chooseNetwork, claimNetwork } from './choose-network.ts';
import type { ClusterFolder, ClusterSettings } from './cluster-folder.ts';
import { findPlace, isCopyOf } from './disk-place.ts';

/** The settings with which a cluster starts here and now, and what people should know of them. */
export interface PreparedSettings {
  readonly settings: ClusterSettings;
  readonly remarks: readonly string[];
}

const usualNodes = 2;

const told = {
  damaged:
    "Your cluster's settings were missing or corrupted, so they've been recreated. Open a new `npx course cluster shell`.",
  empty: "Your cluster's saved state is missing, so it's starting without your objects.",
  expired:
    'Your cluster has new certificates because the old ones were invalid or about to expire. If you copied its kubeconfig elsewhere, copy it again.',
};

/**
 * Reads the settings of a cluster, or makes those of a new one with so many nodes. Its folder must be there. It gets new
 * certificates if its own do not hold at this time, and if it is a copy: else programs that know one of the two clusters would take
 * the other for it.
 */
export function prepareSettings(
  folder: ClusterFolder,
  nodes: number | undefined,
  now: number,
): PreparedSettings {
  const kept = folder.readSettings();
  if (!kept) {
    const remarks = existsSync(folder.state) ? [told.damaged] : [];
    return { settings: makeSettings(folder, nodes ?? countNodes(folder)), remarks };
  }
  claimNetwork(folder.path, kept.network ?? 0);
  const place = findPlace(folder.path);
  const isCopy = kept.place !== undefined && isCopyOf(place, kept.place);
  const holds = areCertificatesValid(kept.certificates, now);
  const isEmpty = kept.ports.apiserver !== undefined && !existsSync(folder.state);
  return {
    settings: {
      ...kept,
      place,
      ...(isCopy && { name: folder.name, ports: {} }),
      certificates:
        isCopy || !holds
          ? renewCertificates(kept.certificates, now, kept.network)
          : // Clusters from before have none.
            { ...kept.certificates, signer: kept.certificates.signer ?? createSigner(now) },
    },
    remarks: [...(holds ? [] : [told.expired]), ...(isEmpty ? [told.empty] : [])],
  };
}

function makeSettings(folder: ClusterFolder, nodes: number): ClusterSettings {
  const made = folder.makeSettings(
    nodes,
    randomBytes(16).toString('hex'),
    chooseNetwork(folder.path),
  );
  return { ...made, place: findPlace(folder.path) };
}

/** As many as there were, if a cluster has lost its settings. */
function countNodes({ nodes }: ClusterFolder): number {
  return (existsSync(nodes) && readdirSync(nodes).length) || usualNodes;
}
