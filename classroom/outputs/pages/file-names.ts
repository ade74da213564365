import { isDeviceName, isWindows } from '../../../platform/index.ts';
import { hashBytes } from '../../uploads/unpacking/hash-tree.ts';

const maxNameLength = 100;

/** Maps each id to a unique, readable base name that's safe on any file system and in URLs. */
export function assignFileNames(ids: readonly string[]): ReadonlyMap<string, string> {
  const taken = new Set<string>();
  return new Map(
    ids.map((id) => {
      let name = encodeId(id);
      if (isWindows && isDeviceName(name)) name = `~${name}`;
      // Names that differ only in case would collide on a case-insensitive file system.
      if (taken.has(name.toLowerCase())) name = `${name}~${shortHash(id)}`;
      taken.add(name.toLowerCase());
      return [id, name];
    }),
  );
}

/**
 * Encodes anything other than letters, digits, dots, dashes and underscores as `~` plus its bytes
 * in hex.
 */
function encodeId(id: string): string {
  const safe = id.replace(
    /[^A-Za-z0-9._-]|^\./gu,
    (char) => `~${Buffer.from(char).toString('hex')}`,
  );
  return safe.length <= maxNameLength ? safe : `${safe.slice(0, maxNameLength)}~${shortHash(id)}`;
}

function shortHash(id: string): string {
  return hashBytes(id).slice(0, 8);
}
