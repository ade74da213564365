import { isWindows, toUrlPath } from '../../../../platform/index.ts';

/** Converts an absolute path to a `file://` URL. */
export function toFileUrl(path: string): string {
  return `file://${encodeURI(isWindows ? toUrlPath(path) : path)}`;
}
